"""Runs a command for each row of a CSV file, and prints the table with a column of answers.

Usage: python3 table.py FILE [OPTIONS OF sync-diag fanout] -- COMMAND...

The command gets the row as a JSON object, in its last argument. The file can use commas, semicolons
or tabs, in UTF-8, UTF-16 or Windows-1252. A file that can be read in two ways is refused.
"""
import csv, io, json, re, subprocess, sys

SEPARATORS = {",": "commas", ";": "semicolons", "\t": "tabs"}
NUMBER = re.compile(r"[-+]?\d[\d.,]*")
NOT_ASCII = re.compile("[^\0-\x7f]")
NAME_IT = 'Name the separator in a new first line, such as "sep=;".'
LONGEST_ARGUMENT = 128 * 1024 - 1
USE_A_FILE = "Put a long text into a file and the file's name into its cell, and let the command read that file."


def refuse(why):
    print(f"table.py: {why} No command was run.", file=sys.stderr)
    sys.exit(2)


def decode(data):
    """Returns the text, including any byte-order mark, and its encoding."""
    if data[:2] == b"\xff\xfe" or data[1:2] == b"\0":
        encoding = "utf-16-le"
    elif data[:2] == b"\xfe\xff" or data[:1] == b"\0":
        encoding = "utf-16-be"
    else:
        # A few pairs of Windows-1252, such as ß“, happen to be valid UTF-8.
        others = NOT_ASCII.findall(data.decode("utf-8", "replace"))
        encoding = "cp1252" if 2 * others.count("\ufffd") > len(others) and others[0] != "\ufeff" else "utf-8"
    try:
        text = data.decode(encoding)
        if not re.search("[\0-\x08]", text):
            return text, encoding
    except UnicodeError:
        pass
    refuse("The file is not a text in UTF-8, UTF-16 or Windows-1252. Save it as CSV UTF-8.")


def width(row):
    """Counts the cells of a row, without the empty ones at its end."""
    return max((at + 1 for at, cell in enumerate(row) if cell.strip()), default=0)


class Reading:
    """The table that a text holds if it has a certain separator."""

    def __init__(self, text, separator, stated):
        self.separator, self.stated, self.rows, self.error = separator, stated, [], None
        try:
            self.rows.extend(csv.reader(io.StringIO(text, newline=""), delimiter=separator, strict=True))
        except csv.Error as error:
            self.error = f"Row {len(self.rows) + 1} is not valid CSV: {error}. Check its quotes."
        filled = [at for at, row in enumerate(self.rows) if width(row)]
        split = [at for at in filled if width(self.rows[at]) > 1]
        # In a title or a sentence, a space follows each comma.
        headers = [at for at in split if any(cell[:1] not in " " for cell in self.rows[at][1:])] or split * stated
        self.first = filled[0] if filled else 0
        most = 2 * sum(len(self.rows[at]) > 1 for at in filled) >= len(filled) - 1
        self.splits = bool(headers) and (stated or most or headers[0] == self.first)
        self.top = headers[0] if self.splits else self.first
        self.header = self.rows[self.top] if filled else []
        self.body = [at for at in filled if at > self.top]
        self.even = all(len(self.rows[at]) == len(self.header) for at in self.body)

    def problem(self):
        names = [name.strip() for name in self.header[:width(self.header)]]
        if self.error or not names:
            return self.error or "The file is empty."
        if self.top > self.first and not self.is_below_a_title(names):
            return (f"The header may be in row {self.first + 1} or in row {self.top + 1}. Put a blank row below a title,"
                    " remove any spaces after separators, or put quotes around the cells of a single column.")
        if self.body[1:] and self.body[0] > self.top + 1 and self.body[1] == self.body[0] + 1 and (
                len(names) == 1 or names[0].endswith(":") or self.is_header_of(self.rows[self.body[0]], self.body[1:])):
            return f"Row {self.top + 1} may be a title or the header. Delete the title, or the blank row below the header."
        for at in self.body:
            if width(self.rows[at]) > len(self.header):
                return (f"Row {at + 1} has more cells than the header in row {self.top + 1}. Put quotes around any cell"
                        f" that contains {SEPARATORS[self.separator]}, or delete the rows above the header.")
            if any(cell.strip() and not name for name, cell in zip(names[1:], self.rows[at][1:])):
                return f"A column has no name in row {self.top + 1}. Name it, or delete the rows above the header."

    def is_header_of(self, row, body):
        """Returns whether a row has a word above a column of numbers or dates."""
        return any(re.search(r"[^\W\d]", name) and all(re.fullmatch(r"\d[-\d.,:/ ]*", "".join(self.rows[at][column:column + 1]))
                                                       for at in body) for column, name in enumerate(row))

    def is_below_a_title(self, names):
        above = self.rows[self.top - 1]
        if NUMBER.fullmatch(names[0]) or not width(above):
            return not NUMBER.fullmatch(names[0])
        if not self.body or all(map(NUMBER.fullmatch, names[1:])):
            return False
        alone = self.top == self.first + 1
        return self.is_header_of(names, self.body) or (alone and (self.stated or self.separator == "\t" or above[-1] == ""))


def read(text, stated):
    csv.field_size_limit(len(text) + 1)
    readings = [Reading(text, it, bool(stated)) for it in stated or SEPARATORS]
    tables = sorted((it for it in readings if it.splits), key=lambda it: (it.top, not it.even))
    if tables:
        best = tables[0]
        for other in tables[1:]:
            if (other.top, other.even) == (best.top, best.even) or (other.even > best.even and not other.problem()):
                refuse(f"Both {SEPARATORS[best.separator]} and {SEPARATORS[other.separator]} may be the separator. {NAME_IT}")
    else:
        if any(width(it.header) > 1 for it in readings):
            refuse(f"The first row may be one cell or several. {NAME_IT}")
        best = min(readings, key=lambda it: (bool(it.problem()), -len(it.header)))
    if best.problem():
        refuse(best.problem())
    return best


def distinct(names):
    result = []
    for name in names:
        result.append(next(it for it in [name, *(f"{name} ({n})" for n in range(2, len(names) + 2))] if it not in result))
    return result


def warn_of_guess(table):
    """Other code pages look just like Windows-1252, so only the user can tell whether the text is right."""
    # The cell with the most such characters is the likeliest to show a wrong guess.
    cells = ((at, cell) for at, row in enumerate(table.rows) for cell in row)
    at, cell = max(cells, key=lambda it: len(set(NOT_ASCII.findall(it[1]))))
    start = max(0, NOT_ASCII.search(cell).start() - 20)
    print(f"table.py: The file is not UTF-8, so it is assumed to be Windows-1252. Row {at + 1} then contains {cell[start:start + 60]!r}."
          " If that is garbled, stop, and save the file as CSV UTF-8.", file=sys.stderr, flush=True)


def main(path, *arguments):
    options = [it.split("=")[0] for it in arguments[:(*arguments, "--").index("--")]]
    for option in {"--outfile", "-o", "--output", "--json", "--files", "-0", "--null"}.intersection(options):
        refuse(f"Remove {option}. The inputs are the rows, and the table goes to standard output."
               + (f" {USE_A_FILE}" if option == "--files" else ""))
    try:
        with open(path, "rb") as file:
            text, encoding = decode(file.read())
    except OSError as error:
        refuse(f"Cannot read {path}: {error.strerror}.")
    start = re.match(r'\ufeff?(?:"?(?i:sep)=(.)"?[,;\t]*(?:\r\n|\r|\n))?', text)
    if start[1] and start[1] not in SEPARATORS:
        refuse(f'The separator "{start[1]}" is not supported. Use commas, semicolons or tabs.')
    table = read(text[start.end():], start[1])
    if encoding == "cp1252":
        warn_of_guess(table)
    size = len(table.header)
    rows = {at: (table.rows[at] + [""] * size)[:size] for at in table.body}
    *names, last = distinct([name.strip() or f"column {at + 1}" for at, name in enumerate(table.header)] + ["answer"])
    used = [at for at in range(size) if table.header[at].strip() or any(row[at].strip() for row in rows.values())]
    inputs = [json.dumps({names[at]: re.sub("\r\n?", "\n", row[at]) for at in used}, ensure_ascii=False).encode()
              for row in rows.values()]
    too_long = [str(at + 1) for at, line in zip(rows, inputs) if len(line) > LONGEST_ARGUMENT]
    if too_long:
        refuse(f"A command's argument holds 128 KiB, which is too little for row{'s' if too_long[1:] else ''} {', '.join(too_long)}. {USE_A_FILE}")
    lines = b"".join(line + b"\n" for line in inputs)

    if "--dry-run" in options:
        return subprocess.run(["sync-diag", "fanout", "answers", *arguments], input=lines).returncode
    batch = subprocess.run(["sync-diag", "fanout", "answers", "--json", *arguments], input=lines, stdout=subprocess.PIPE)
    if batch.returncode:
        return batch.returncode
    found = json.loads(batch.stdout)
    table.header.append(last)
    for (at, row), each in zip(rows.items(), found["inputs"]):
        answer = found["results"].get(each["worker"], "").strip()
        # A spreadsheet would run such an answer as a formula.
        table.rows[at] = [*row, "'" + answer if re.match("[-+=@]", answer) and not NUMBER.fullmatch(answer) else answer]

    def quoted(cell):
        return '"' + cell.replace('"', '""') + '"' if re.search(f'[{table.separator}"\r\n]', cell) else cell

    line_end = re.search("\r\n|\r|\n", re.sub('"[^"]*"', "", text) + "\n")[0]
    output = start[0] + "".join(table.separator.join(map(quoted, row)) + line_end for row in table.rows)
    if encoding == "utf-8" and text.isascii() and line_end == "\r\n" and not output.isascii():
        # Such a file may be from Excel, which recognizes UTF-8 only by its byte-order mark.
        encoding = "utf-8-sig"
    try:
        sys.stdout.buffer.write(output.encode(encoding))
    except UnicodeError:
        print("table.py: Windows-1252 cannot hold all answers, so the table is in UTF-8.", file=sys.stderr)
        sys.stdout.buffer.write(output.encode("utf-8-sig"))


if __name__ == "__main__":
    if len(sys.argv) < 3:
        print(__doc__.strip(), file=sys.stderr)
        sys.exit(2)
    try:
        sys.exit(main(*sys.argv[1:]))
    except FileNotFoundError:
        refuse("sync-diag is not on the PATH.")
    except KeyboardInterrupt:
        sys.exit(130)
    except BrokenPipeError:
        sys.exit(141)
