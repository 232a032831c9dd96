package dev.lockstep.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In these texts / stands for the end of a line. */
class TableTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "name,size/a,1.5/b,2/",
                "name,size/a,1.5/b,2",
                "\"name\",\"size\"/\"a\",1.5/b,\"2\"/",
                " name , size / a ,1.5/ b , 2 /",
                "name;size/a;1,5/b;2/",
                "name\tsize/a\t1.5/b\t2/",
                "name|size/a|1.5/b|2/",
                "sep=;/name;size/a;1.5/b;2/",
                "\"sep=^\"/name^size/a^1.5/b^2/",
                "Sizes in metres/measured by hand,/name,size/a,1.5/b,2/",
                "# sizes, by name/name,size//# a comment, with \"/a,1.5/ /b,2/,/",
                "\"# sizes, by name\",/name,size/a,1.5/\"# the small one\",/b,2/",
                "Name,SIZE/a,1.5/b,2/",
                "size,name/1.5,a/2,b/",
                "name,size,/a,1.5,/b,2,/",
                "# made by hand/# name,size/a,1.5/b,2/",
                "#,name,size/1,a,1.5/2,b,2/",
                "name,colour,size/a,red,1.5/b,,2/"
            })
    void aTableHasTheSameRowsInAllItsForms(String text) {
        assertThat(read(text)).containsExactly("a 1.5", "b 2");
    }

    @Test
    void aNameIsTheSameWithItsAccentsApart() {
        assertThat(read("name,size/Z\u00FCrich,1/Zu\u0308rich,2")).containsExactly("Z\u00FCrich 1", "Z\u00FCrich 2");
    }

    @Test
    void endsOfLinesAreThoseOfAnySystem() {
        for (String end : List.of("\n", "\r\n", "\r")) {
            NamedText text = new NamedText("t.csv", "name,size" + end + end + "a,1.5" + end + "b,x");
            assertThatThrownBy(() -> sizes(text))
                    .as("%s", end.length())
                    .hasMessage("csv=t.csv, line 4: 'b,x' size=x must be a number");
        }
    }

    @Test
    void aCellMayHaveSeparatorsQuotesNumberSignsAndLines() {
        Table table = open("name,size/\"a,\"\"b\"\"\",1/#c,2/d#e,3/");
        assertThat(table).extracting(row -> row.cells().get(0)).containsExactly("a,\"b\"", "d#e");
        Table lines = open("name,size/\"a/b\",1/c,x/");
        assertThat(lines).extracting(Table.Row::line).containsExactly(2, 4);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "name,size/a,1.5,7/ >> line 2: 'a,1.5,7' must have 2 cells: name,size",
                "name;size/a/ >> line 2: 'a' must have 2 cells: name;size",
                "name,Size,size/a,1,2/ >> line 1: 'name,Size,size' must not have both Size and size",
                "title/colour,size/a,1/ >> line 1: 'title' must name name",
                "name,size/a,1/#DIV/0!,2/ >> must not contain a spreadsheet error",
                "name,size/a,1/\"b,2/ >> line 3: '\"b,2' or a later line opens a quote that is never closed",
                "name,size/\"a\"b,1/ >> line 2: '\"a\"b,1' must have a separator directly after a closing quote"
            })
    void aTableThatIsNoneIsRefusedWithItsLine(String example) {
        String[] parts = example.replace("#DIV/0!", "#NUM!").split(" >> ", 2);
        assertThatThrownBy(() -> read(parts[0]))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContaining(parts[1]);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1.5;1234.25 = 1.5 1234.25",
                "1,5;1.234,25 = 1.5 1234.25",
                "1,5;1.234 = 1.5 1234",
                "1.5;1,234 = 1.5 1234",
                "1.234;2 = 1.234 2",
                "1 234,5;1'234 = 1234.5 1234",
                "1.234.567;2 = 1234567 2",
                "0,125;1,250 = 0.125 1.250",
                "1e3;2.5E-1 = 1000 0.25"
            })
    void theNumbersOfATableShareADecimalMark(String example) {
        String[] parts = example.split(" = ", 2);
        List<BigDecimal> numbers = sizes(text("name;size/a;" + parts[0].replace(";", "/b;") + "/"));
        assertThat(numbers)
                .usingElementComparator(BigDecimal::compareTo)
                .containsExactly(List.of(parts[1].split(" ")).stream()
                        .map(BigDecimal::new)
                        .toArray(BigDecimal[]::new));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1,234;2 >> size=1,234 must be written as 1234 or as 1.234: a comma before three digits is ambiguous",
                "1,5;2.5 >> line 3: 'b;2.5' must use the same decimal separator as line 2: a comma",
                "1.5;12,34,5 >> size=12,34,5 must be a number",
                "NaN;1 >> size=NaN must be a number",
                "1.2.3;1 >> size=1.2.3 must be a number"
            })
    void aNumberThatMayBeAnotherIsRefused(String example) {
        String[] parts = example.split(" >> ", 2);
        assertThatThrownBy(() -> sizes(text("name;size/a;" + parts[0].replace(";", "/b;") + "/")))
                .hasMessageContaining(parts[1]);
    }

    private static List<String> read(String text) {
        Table table = open(text);
        Column name = table.column(List.of("name"));
        Column size = table.column(List.of("size"));
        TableNumbers numerals = TableNumbers.of(table, List.of(size));
        List<String> rows = new ArrayList<>();
        table.forEach(
                row -> rows.add(row.cells().get(name.index()) + " " + numerals.read(row, size, "must be a number")));
        return rows;
    }

    private static List<BigDecimal> sizes(NamedText text) {
        Table table = open(text);
        Column size = table.column(List.of("size"));
        TableNumbers numerals = TableNumbers.of(table, List.of(size));
        List<BigDecimal> sizes = new ArrayList<>();
        table.forEach(row -> sizes.add(numerals.read(row, size, "must be a number")));
        return sizes;
    }

    private static Table open(String text) {
        return open(text(text));
    }

    private static Table open(NamedText text) {
        return Table.open(
                text,
                (columns, below) ->
                        columns.stream().anyMatch(column -> column.base().equals("name")),
                "must name name");
    }

    private static NamedText text(String text) {
        return new NamedText("t.csv", text.replace('/', '\n'));
    }
}
