package dev.lockstep.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class CsvCellsTest {

    @Test
    void formulasGetAnApostropheAndNumbersDoNot() {
        assertThat(CsvFile.line(List.of("=1+1", "+a", "-1+1", "@a", "\r=a", "-1.5e3", -2, "'a", "a=b")))
                .isEqualTo("'=1+1,'+a,'-1+1,'@a,' =a,-1.5e3,-2,'a,a=b");
    }

    @Test
    void decodingRestoresTheText() {
        for (String text : List.of("=1", "'=1", "''=1", "'-5", "-5", "\ta", " @a", "'a", "'", "")) {
            assertThat(CsvCells.decode(CsvCells.encode(text))).isEqualTo(text);
        }
    }
}
