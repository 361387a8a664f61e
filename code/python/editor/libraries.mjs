// The parts of CodeMirror and fflate that the editor for Rust and Python uses.
export { defaultKeymap, history, historyKeymap, indentWithTab, isolateHistory } from "@codemirror/commands";
export { pythonLanguage } from "@codemirror/lang-python";
export { rustLanguage } from "@codemirror/lang-rust";
export { bracketMatching, indentOnInput, indentUnit, syntaxHighlighting } from "@codemirror/language";
export { diff, presentableDiff, unifiedMergeView } from "@codemirror/merge";
export { openSearchPanel, search, searchKeymap } from "@codemirror/search";
export { ChangeSet, Compartment, EditorState, StateEffect, StateField, Text } from "@codemirror/state";
export { Decoration, EditorView, highlightSpecialChars, keymap, lineNumbers, runScopeHandlers } from "@codemirror/view";
export { classHighlighter } from "@lezer/highlight";
export { deflateSync, inflateSync, zipSync } from "fflate";
