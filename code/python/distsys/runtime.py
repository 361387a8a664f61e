"""Runs the grader's module under wasmtime."""

import contextlib
import ctypes
import gzip
from collections.abc import Callable
from pathlib import Path

import wasmtime

#: The memory that the module may take, in bytes.
MEMORY = 3 << 29


def instantiate(serve: Callable[[bytes], bytes]) -> Callable[[], bool]:
    """Returns the module's export, which says whether it has ended without a trap. `serve` is its import."""
    config = wasmtime.Config()
    # Without a folder for wasmtime's cache, the module is compiled at every start.
    with contextlib.suppress(wasmtime.WasmtimeError):
        config.cache = True
    store = wasmtime.Store(wasmtime.Engine(config))
    store.set_limits(memory_size=MEMORY)
    module = wasmtime.Module(store.engine, gzip.decompress(Path(__file__).with_name("grader.wasm.gz").read_bytes()))

    def call(offset: int, length: int) -> None:
        assert isinstance(memory, wasmtime.Memory)
        # This is several times quicker than `memory.read` and `memory.write`.
        address = ctypes.addressof(memory.data_ptr(store).contents) + offset
        reply = serve(ctypes.string_at(address, length))
        ctypes.memmove(address, reply, len(reply))

    def enter() -> bool:
        assert isinstance(export, wasmtime.Func)
        try:
            export(store)
        except wasmtime.Trap:
            return False
        return True

    number = wasmtime.ValType.i32
    signature = wasmtime.FuncType([number(), number()], [])
    exports = wasmtime.Instance(store, module, [wasmtime.Func(store, signature, call)]).exports(store)
    memory, export = exports["memory"], exports["enter"]
    return enter
