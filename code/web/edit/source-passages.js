// Cuts a file of Rust into tokens and passages with the editor's parser. Comments and line breaks
// have no influence on either.
/* global editorLibraries */
/* exported SourcePassages */

/**
 * @typedef {object} SourceNode a node of Lezer's syntax tree
 * @property {string} name
 * @property {number} from
 * @property {number} to
 * @property {SourceNode | null} parent
 * @property {SourceNode | null} firstChild
 * @property {SourceNode | null} nextSibling
 * @property {(name: string) => SourceNode[]} getChildren
 *
 * @typedef {object} SourceToken
 * @property {string} text
 * @property {string} lead the white space before it. Comments are blanked, because a doc comment
 * does not compile without its item
 * @property {number} from
 * @property {number} line
 * @property {SourceNode} [node] the tree has none for some punctuation
 *
 * @typedef {object} SourcePassage a statement, an item, a field or a match arm. If that has a
 * block, the parts before and after the block's content are passages of their own
 * @property {SourceToken[]} tokens
 * @property {Set<string>} words the texts of its tokens
 * @property {string} list the kind of block that it is in
 * @property {SourcePassage} [head] the passage that opens this block
 * @property {boolean} opens
 * @property {boolean} closes
 * @property {boolean} isPrint
 */

class SourcePassages {
    static #LISTS = ["SourceFile", "Block", "DeclarationList", "MatchBlock", "FieldDeclarationList", "EnumVariantList"];
    static #COMMENTS = ["LineComment", "BlockComment"];
    static #PRINTS = ["print", "println", "eprint", "eprintln", "dbg"];
    /** In these, a single comma can make a tuple. */
    static #TUPLES = ["TupleExpression", "TuplePattern", "TupleType", "ParenthesizedTokens"];

    /** @type {SourcePassage[]} */
    all = [];
    tokens;
    text;
    #lines;
    /** The offset up to which the text has been read. */
    #done = 0;
    #lead = "";

    /** @param {string} text */
    constructor(text) {
        this.text = text;
        this.#lines = editorLibraries.Text.of(text.split("\n"));
        this.#readChildren(editorLibraries.rustLanguage.parser.parse(text).topNode);
        this.all = this.all.filter(({ tokens }) => tokens.length > 0);
        this.tokens = this.all.flatMap(({ tokens }) => tokens);
    }

    /** @param {number} offset @returns {{ number: number, from: number, to: number }} */
    lineAt(offset) {
        return this.#lines.lineAt(offset);
    }

    /** Returns a text that only the same tokens have. @param {SourceToken[]} tokens */
    static code(tokens) {
        return tokens.map(({ text }) => text).join(" ");
    }

    /** @param {string} text */
    static countErrors(text) {
        const cursor = editorLibraries.rustLanguage.parser.parse(text).cursor();
        let count = 0;
        while (cursor.next()) count += Number(cursor.type.isError);
        return count;
    }

    /**
     * Returns the nearest ancestor of one of these kinds.
     * @param {SourceToken} token @param {string[]} kinds
     */
    static enclosing(token, kinds) {
        let node = token.node?.parent;
        while (node && !kinds.includes(node.name)) node = node.parent;
        return node;
    }

    /** Returns the name of the function that a token is in. @param {SourceToken} token */
    functionOf(token) {
        const name = SourcePassages.enclosing(token, ["FunctionItem"])?.getChildren("BoundIdentifier")[0];
        return name && this.text.slice(name.from, name.to);
    }

    /** @param {SourceNode} parent */
    #readChildren(parent) {
        const isList = SourcePassages.#LISTS.includes(parent.name);
        const head = this.all.at(-1);
        if (isList && head) head.opens = true;
        for (let node = parent.firstChild; node; node = node.nextSibling) {
            this.#readUpTo(node.from);
            const isComment = SourcePassages.#COMMENTS.includes(node.name);
            const isMember = isList && !isComment && node.name !== "{" && node.name !== ",";
            if (isMember || (parent.name === "IfExpression" && node.name === "else")) {
                const closes = node.name === "}";
                this.all.push({ tokens: [], words: new Set(), list: parent.name, head, opens: false, closes, isPrint: this.#isPrint(node) });
            }
            if (isComment) this.#lead += " " + "\n".repeat(this.lineAt(node.to).number - this.lineAt(node.from).number);
            else if (node.firstChild && node.name !== "String") this.#readChildren(node);
            else if (node.to > node.from && (isList || !this.#isTrailingComma(node))) this.#add(node.from, node.to, node);
            this.#done = node.to;
        }
        this.#readUpTo(parent.to);
    }

    /** Reads the text between two nodes. @param {number} end */
    #readUpTo(end) {
        for (; this.#done < end; this.#done += 1) {
            if (this.text[this.#done].trim() === "") this.#lead += this.text[this.#done];
            else this.#add(this.#done, this.#done + 1);
        }
    }

    /** @param {number} from @param {number} to @param {SourceNode} [node] */
    #add(from, to, node) {
        const text = this.text.slice(from, to);
        this.all.at(-1)?.words.add(text);
        this.all.at(-1)?.tokens.push({ text, lead: this.#lead, from, line: this.lineAt(from).number, node });
        this.#lead = "";
    }

    /** Such a comma comes and goes with the line breaks. @param {SourceNode} node */
    #isTrailingComma({ name, to, parent, nextSibling }) {
        if (name !== "," || !parent) return false;
        let [end, next] = [to, nextSibling];
        while (next && SourcePassages.#COMMENTS.includes(next.name)) [end, next] = [next.to, next.nextSibling];
        const isLast = next && [")", "]", "}", ">"].includes(next.name) && this.text.slice(end, next.from).trim() === "";
        return isLast && !(SourcePassages.#TUPLES.includes(parent.name) && parent.getChildren(",").length === 1);
    }

    /** @param {SourceNode} statement */
    #isPrint(statement) {
        const call = statement.name === "ExpressionStatement" ? statement.firstChild : statement;
        const path = call?.name === "MacroInvocation" && call.firstChild;
        return Boolean(path && SourcePassages.#PRINTS.includes(this.text.slice(path.from, path.to).replace("std::", "")));
    }
}
