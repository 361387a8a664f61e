//! Writes an SQLite database, as <https://www.sqlite.org/fileformat2.html> describes it: tables without indexes. This needs
//! a page of code; SQLite itself would need a C compiler on every reader's machine.

use anyhow::{Result, bail};

/// The largest size that a page may have, so that every row fits into one.
const PAGE: usize = 65536;
/// The size of the file header at the start of the first page.
const HEADER: usize = 100;

/// A value in a row. The column of the table's ids holds `Null`.
#[derive(Clone, Debug)]
pub(super) enum Value {
    Null,
    Integer(i64),
    Text(String),
}

impl From<i64> for Value {
    fn from(value: i64) -> Self {
        Self::Integer(value)
    }
}

impl From<&str> for Value {
    fn from(value: &str) -> Self {
        Self::Text(value.to_owned())
    }
}

/// A table with its rows, in the order of their ids.
pub(super) struct Table {
    pub(super) name: &'static str,
    /// The columns as SQL declares them.
    pub(super) columns: &'static str,
    pub(super) rows: Vec<(i64, Vec<Value>)>,
}

/// Returns the database with these tables.
pub(super) fn database(tables: &[Table]) -> Result<Vec<u8>> {
    // The first page lists the tables, so it is written last.
    let mut pages = vec![Vec::new()];
    let mut schema = Vec::new();
    for (id, table) in (1..).zip(tables) {
        let root = add_table(&mut pages, &table.rows)?;
        let sql = format!("CREATE TABLE {} ({})", table.name, table.columns);
        let name = Value::from(table.name);
        schema
            .push((id, vec!["table".into(), name.clone(), name, root.into(), sql.as_str().into()]));
    }
    let cells: Vec<_> = schema.iter().map(|(id, row)| cell(*id, row)).collect();
    pages[0] = page(HEADER, &[13], &cells);
    let header = header(pages.len());
    pages[0][..HEADER].copy_from_slice(&header);
    Ok(pages.concat())
}

/// Adds the pages of a table, and returns the number of its root page.
fn add_table(pages: &mut Vec<Vec<u8>>, rows: &[(i64, Vec<Value>)]) -> Result<i64> {
    // The pages of rows, each with the last id on it.
    let mut leaves = vec![(0, Vec::new())];
    let mut room = PAGE;
    for (id, row) in rows {
        let cell = cell(*id, row);
        let size = cell.len() + 2;
        if size > PAGE - 35 {
            bail!("the row {id} is too long for a database");
        }
        if size + 8 > room {
            leaves.push((0, Vec::new()));
            room = PAGE;
        }
        room -= size;
        if let Some((last, cells)) = leaves.last_mut() {
            *last = *id;
            cells.push(cell);
        }
    }
    let mut children = Vec::new();
    for (last, cells) in leaves {
        pages.push(page(0, &[13], &cells));
        children.push((last, number(pages.len())));
    }
    let Some((_, last)) = children.pop() else { return Ok(0) };
    if !children.is_empty() {
        let cells = children.iter().map(|(id, child)| [child.to_vec(), varint(*id)].concat());
        pages.push(page(0, &[&[5], &last[..]].concat(), &cells.collect::<Vec<_>>()));
    }
    Ok(i64::try_from(pages.len()).unwrap_or_default())
}

fn number(number: usize) -> [u8; 4] {
    u32::try_from(number).unwrap_or_default().to_be_bytes()
}

/// Returns a page with these cells; `kind` is its type, and for an inner page also its last child.
fn page(start: usize, kind: &[u8], cells: &[Vec<u8>]) -> Vec<u8> {
    let mut page = vec![0; PAGE];
    // Offsets have two bytes. The size of the page does not fit into them, and is written as 0.
    let short = |number: usize| [(number >> 8) as u8, number as u8];
    let mut end = PAGE;
    let mut pointer = start + 8 + kind.len() - 1;
    for cell in cells {
        end -= cell.len();
        page[end..end + cell.len()].copy_from_slice(cell);
        page[pointer..pointer + 2].copy_from_slice(&short(end));
        pointer += 2;
    }
    page[start] = kind[0];
    page[start + 3..start + 5].copy_from_slice(&short(cells.len()));
    page[start + 5..start + 7].copy_from_slice(&short(end));
    page[start + 8..start + 7 + kind.len()].copy_from_slice(&kind[1..]);
    page
}

/// Encodes a row: its length, its id, the types of the values, and the values.
fn cell(id: i64, row: &[Value]) -> Vec<u8> {
    let (mut types, mut values) = (Vec::new(), Vec::new());
    for value in row {
        match value {
            Value::Null => types.push(0),
            Value::Integer(value) => {
                types.push(6);
                values.extend(value.to_be_bytes());
            }
            Value::Text(text) => {
                types.extend(varint(i64::try_from(text.len() * 2 + 13).unwrap_or_default()));
                values.extend(text.as_bytes());
            }
        }
    }
    // All tables have few columns, so this number fits into one byte.
    let head = [vec![types.len() as u8 + 1], types].concat();
    let length = i64::try_from(head.len() + values.len()).unwrap_or_default();
    [varint(length), varint(id), head, values].concat()
}

/// Encodes a non-negative number with seven bits per byte.
fn varint(number: i64) -> Vec<u8> {
    let mut bytes = vec![(number & 0x7f) as u8];
    let mut rest = number >> 7;
    while rest > 0 {
        bytes.insert(0, (rest & 0x7f) as u8 | 0x80);
        rest >>= 7;
    }
    bytes
}

/// Returns the file's own header.
fn header(pages: usize) -> [u8; HEADER] {
    let mut header = [0; HEADER];
    header[..16].copy_from_slice(b"SQLite format 3\0");
    // The size of a page (1 stands for 65536), the versions of the format, and three constants.
    header[16..24].copy_from_slice(&[0, 1, 1, 1, 0, 64, 32, 32]);
    let fields = [(24, 1), (28, pages), (40, 1), (44, 4), (56, 1), (92, 1), (96, 3_040_000)];
    for (at, value) in fields {
        header[at..at + 4].copy_from_slice(&number(value));
    }
    header
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_take_seven_bits_a_byte() {
        assert_eq!((varint(0), varint(127), varint(300)), (vec![0], vec![127], vec![0x82, 0x2c]));
    }

    #[test]
    fn a_row_that_fits_on_no_page_is_an_error() {
        let rows = vec![(1, vec![Value::Text("x".repeat(PAGE))])];
        let table = Table { name: "t", columns: "a text", rows };
        let error = database(&[table]).unwrap_err();
        assert_eq!(error.to_string(), "the row 1 is too long for a database");
    }
}
