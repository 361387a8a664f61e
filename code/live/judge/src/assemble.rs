//! Turns the text that the Playground returns into a module whose time and memory are limited.

use std::convert::Infallible;
use wasm_encoder::reencode::{self, Reencode};
use wasm_encoder::{
    BlockType, CodeSection, ConstExpr, ExportKind, ExportSection, Function, GlobalSection,
    GlobalType, MemoryType, Module, ValType,
};
use wasmparser::{ExternalKind, FunctionBody, Operator, Parser, Payload};

/// The number of calls and rounds of loops after which the reader's module calls `tick`. They take about a millisecond.
const FUEL: i32 = 250_000;
/// The greatest memory, in pages of 64 kB.
const MOST_PAGES: u64 = 4_096;

/// Assembles a module, and changes it so that it uses up fuel. It also gets two more exports: `stack`, its stack pointer,
/// which a trap leaves behind, and `grown`, which is -1 after its memory has run out.
pub(crate) fn assemble(text: &str) -> Result<Vec<u8>, String> {
    let plain = wat::parse_str(text).map_err(|error| first_line(&error))?;
    let mut limits = Limits::for_module(&plain)?;
    let mut module = Module::new();
    let parsed = limits.parse_core_module(&mut module, Parser::new(0), &plain);
    parsed.map_err(|error| first_line(&error))?;
    Ok(module.finish())
}

fn first_line(error: &dyn std::error::Error) -> String {
    error.to_string().lines().next().unwrap_or_default().chars().take(200).collect()
}

/// The indexes that the added code needs.
struct Limits {
    out_of_fuel: u32,
    stack: u32,
    fuel: u32,
    grown: u32,
}

impl Limits {
    fn for_module(module: &[u8]) -> Result<Self, String> {
        let (mut out_of_fuel, mut globals) = (None, Vec::new());
        for payload in Parser::new(0).parse_all(module) {
            match payload.map_err(|error| first_line(&error))? {
                Payload::ExportSection(exports) => {
                    let mut all = exports.into_iter().flatten();
                    out_of_fuel =
                        all.find(|it| it.name == "out_of_fuel" && it.kind == ExternalKind::Func);
                }
                Payload::GlobalSection(all) => globals.extend(all.into_iter().flatten()),
                _ => {}
            }
        }
        // The stack pointer is the only global that the compiler's code changes.
        let stack = globals.iter().position(|it| it.ty.mutable).ok_or("it has no stack")? as u32;
        let out_of_fuel = out_of_fuel.ok_or("it is not the program that was sent")?.index;
        let fuel = globals.len() as u32;
        Ok(Limits { out_of_fuel, stack, fuel, grown: fuel + 1 })
    }

    fn burn_fuel(&self, function: &mut Function) {
        let mut code = function.instructions();
        code.global_get(self.fuel).i32_const(1).i32_sub().global_set(self.fuel);
        code.global_get(self.fuel).i32_eqz().if_(BlockType::Empty);
        code.i32_const(FUEL).global_set(self.fuel).call(self.out_of_fuel).end();
    }
}

type Reencoded<T = ()> = Result<T, reencode::Error>;

impl Reencode for Limits {
    type Error = Infallible;

    fn parse_function_body(&mut self, code: &mut CodeSection, body: FunctionBody) -> Reencoded {
        let mut function = self.new_function_with_parsed_locals(&body)?;
        self.burn_fuel(&mut function);
        for operator in body.get_operators_reader()? {
            let operator = operator?;
            function.instruction(&self.instruction(operator.clone())?);
            match operator {
                Operator::Loop { .. } => self.burn_fuel(&mut function),
                Operator::MemoryGrow { .. } => {
                    function.instructions().global_set(self.grown).global_get(self.grown);
                }
                _ => {}
            }
        }
        code.function(&function);
        Ok(())
    }

    fn parse_global_section(
        &mut self,
        globals: &mut GlobalSection,
        section: wasmparser::GlobalSectionReader,
    ) -> Reencoded {
        reencode::utils::parse_global_section(self, globals, section)?;
        let number = GlobalType { val_type: ValType::I32, mutable: true, shared: false };
        globals
            .global(number, &ConstExpr::i32_const(FUEL))
            .global(number, &ConstExpr::i32_const(0));
        Ok(())
    }

    fn parse_export_section(
        &mut self,
        exports: &mut ExportSection,
        section: wasmparser::ExportSectionReader,
    ) -> Reencoded {
        reencode::utils::parse_export_section(self, exports, section)?;
        exports.export("stack", ExportKind::Global, self.stack);
        exports.export("grown", ExportKind::Global, self.grown);
        Ok(())
    }

    fn memory_type(&mut self, memory: wasmparser::MemoryType) -> Reencoded<MemoryType> {
        Ok(MemoryType { maximum: Some(MOST_PAGES), ..reencode::utils::memory_type(self, memory) })
    }

    /// Leaves out the names and the debug information, which are most of the module.
    fn parse_custom_section(
        &mut self,
        _: &mut Module,
        _: wasmparser::CustomSectionReader,
    ) -> Reencoded {
        Ok(())
    }
}
