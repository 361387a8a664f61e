//! The database in an Anki deck. Its format is the oldest one that is in use, which every Anki can import.

use std::collections::BTreeMap;

use anyhow::Result;
use serde_json::{Value as Json, json};

use super::sqlite::{Table, Value, database};
use crate::CREDIT;

/// The ids of the decks and of the type of the notes, which have to stay the same.
const IDS: i64 = 1_700_000_000_000;
const SEPARATOR: &str = "\u{1f}";
const FIELDS: [&str; 4] = ["Question", "Answer", "Picture", "Source"];
const STYLE: &str = ".card { font: 20px/1.45 sans-serif; max-width: 40em; margin: 0 auto; padding: 0 1em; }\n\
    .source { font-size: 0.8em; opacity: 0.7; }\nimg { max-width: 100%; }";

/// A note of Anki, which has one card.
#[derive(Clone, Debug)]
pub(super) struct Note {
    /// The id by which Anki recognises a note that it has imported before.
    pub(super) guid: String,
    pub(super) chapter: u32,
    pub(super) tags: String,
    /// HTML, in the order of `FIELDS`.
    pub(super) fields: [String; 4],
    /// The time of its last change, in seconds. Anki replaces a note only by a later one.
    pub(super) changed: i64,
}

/// Returns the database with the notes, in a deck for each chapter. `changed` is the time of the last change to
/// the note type, in seconds.
pub(super) fn collection(
    name: &str,
    chapters: &[(u32, &str)],
    notes: &[Note],
    changed: i64,
) -> Result<Vec<u8>> {
    let (rows, cards) = rows(notes);
    let tables = [
        Table {
            name: "col",
            columns: "id integer primary key, crt integer not null, mod integer not null, scm integer not null, \
                      ver integer not null, dty integer not null, usn integer not null, ls integer not null, \
                      conf text not null, models text not null, decks text not null, dconf text not null, \
                      tags text not null",
            rows: vec![(1, settings(name, chapters, changed))],
        },
        Table {
            name: "notes",
            columns: "id integer primary key, guid text not null, mid integer not null, mod integer not null, \
                      usn integer not null, tags text not null, flds text not null, sfld integer not null, \
                      csum integer not null, flags integer not null, data text not null",
            rows,
        },
        Table {
            name: "cards",
            columns: "id integer primary key, nid integer not null, did integer not null, ord integer not null, \
                      mod integer not null, usn integer not null, type integer not null, queue integer not null, \
                      due integer not null, ivl integer not null, factor integer not null, reps integer not null, \
                      lapses integer not null, left integer not null, odue integer not null, odid integer not null, \
                      flags integer not null, data text not null",
            rows: cards,
        },
        Table {
            name: "revlog",
            columns: "id integer primary key, cid integer not null, usn integer not null, ease integer not null, \
                      ivl integer not null, lastIvl integer not null, factor integer not null, \
                      time integer not null, type integer not null",
            rows: Vec::new(),
        },
        Table {
            name: "graves",
            columns: "usn integer not null, oid integer not null, type integer not null",
            rows: Vec::new(),
        },
    ];
    database(&tables)
}

/// Rows with their ids.
type Rows = Vec<(i64, Vec<Value>)>;

/// Returns the rows of the notes, and those of their cards, which are new and in the order of the course.
fn rows(notes: &[Note]) -> (Rows, Rows) {
    let mut ids = BTreeMap::new();
    for (due, note) in (1..).zip(notes) {
        let mut id = id_of(&note.guid);
        while ids.contains_key(&id) {
            id += 1;
        }
        ids.insert(id, (due, note));
    }
    let rows = ids.iter().map(|(&id, (_, note))| {
        let Note { guid, tags, fields, .. } = note;
        let texts = [format!(" {tags} "), fields.join(SEPARATOR), fields[0].clone()];
        let [tags, all, first] = texts.map(Value::Text);
        let guid = Value::Text(guid.clone());
        let numbers = [IDS, note.changed, -1].map(Value::Integer);
        let rest = [tags, all, first, 0.into(), 0.into(), "".into()];
        (id, [Value::Null, guid].into_iter().chain(numbers).chain(rest).collect())
    });
    let cards = ids.iter().map(|(&id, &(due, note))| {
        let numbers = [
            id,
            IDS + i64::from(note.chapter),
            0,
            note.changed,
            -1,
            0,
            0,
            due,
            0,
            0,
            0,
            0,
            0,
            0,
            0,
            0,
        ];
        let numbers = numbers.map(Value::Integer);
        (id, [Value::Null].into_iter().chain(numbers).chain(["".into()]).collect())
    });
    (rows.collect(), cards.collect())
}

/// Returns a stable id for a note. Anki reads it as the note's creation time in milliseconds.
fn id_of(guid: &str) -> i64 {
    let hash = hmac_sha256::Hash::hash(guid.as_bytes());
    let number = hash.iter().take(6).fold(0, |number, byte| number << 8 | i64::from(*byte));
    1_600_000_000_000 + number % 100_000_000_000
}

/// Returns the only row of the table `col`.
fn settings(name: &str, chapters: &[(u32, &str)], changed: i64) -> Vec<Value> {
    let mut decks = json!({ "1": deck(1, "Default", changed) });
    decks[IDS.to_string()] = deck(IDS, name, changed);
    for &(number, title) in chapters {
        let id = IDS + i64::from(number);
        // Anki reads two colons as the start of a subdeck.
        let title = title.replace("::", ":");
        decks[id.to_string()] = deck(id, &format!("{name}::{number} {title}"), changed);
    }
    let models = json!({ IDS.to_string(): model(super::NAME, changed) });
    let options = json!({ "1": {
        "id": 1, "name": "Default", "mod": 0, "usn": 0, "maxTaken": 60, "autoplay": true, "timer": 0, "replayq": true,
        "new": { "bury": true, "delays": [1, 10], "initialFactor": 2500, "ints": [1, 4, 7], "order": 1, "perDay": 20 },
        "rev": { "bury": true, "ease4": 1.3, "fuzz": 0.05, "ivlFct": 1, "maxIvl": 36500, "perDay": 200 },
        "lapse": { "delays": [10], "leechAction": 0, "leechFails": 8, "minInt": 1, "mult": 0 },
    } });
    let configuration =
        json!({ "curDeck": 1, "activeDecks": [1], "nextPos": 1, "sortType": "noteFld" });
    let texts = [configuration, models, decks, options, json!({})];
    let times = [changed, changed * 1000, changed * 1000].map(Value::Integer);
    let numbers = [11, 0, 0, 0].map(Value::Integer);
    let texts = texts.map(|text| Value::Text(text.to_string()));
    [Value::Null].into_iter().chain(times).chain(numbers).chain(texts).collect()
}

fn deck(id: i64, name: &str, changed: i64) -> Json {
    // The credit is not part of the notes or their type: a change to those would replace a learner's own edits.
    let description = if id >= IDS { CREDIT } else { "" };
    json!({
        "id": id, "name": name, "mod": changed, "usn": -1, "desc": description, "dyn": 0, "conf": 1, "collapsed": false,
        "browserCollapsed": false, "extendNew": 0, "extendRev": 0,
        "newToday": [0, 0], "revToday": [0, 0], "lrnToday": [0, 0], "timeToday": [0, 0],
    })
}

/// Returns the note type: its fields, and the templates for both sides of a card.
pub(super) fn model(name: &str, changed: i64) -> Json {
    let fields = FIELDS.iter().enumerate().map(|(i, field)| {
        json!({ "name": field, "ord": i, "font": "Arial", "size": 20, "rtl": false, "sticky": false, "media": [] })
    });
    // Many questions are clear only to readers who know which section they are about.
    let front = "<p class=\"source\">{{Source}}</p>{{Question}}";
    let back = "{{FrontSide}}<hr id=answer>{{Answer}}{{Picture}}";
    json!({
        "id": IDS, "name": name, "mod": changed, "usn": -1, "type": 0, "did": IDS, "sortf": 0, "css": STYLE,
        "flds": fields.collect::<Vec<_>>(), "tags": [], "vers": [], "req": [[0, "any", [0, 3]]],
        "latexPre": "", "latexPost": "",
        "tmpls": [{ "name": "Card", "ord": 0, "qfmt": front, "afmt": back, "bqfmt": "", "bafmt": "", "did": null }],
    })
}
