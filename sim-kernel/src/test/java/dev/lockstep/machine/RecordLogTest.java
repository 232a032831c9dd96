package dev.lockstep.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class RecordLogTest {

    @Test
    void theSizeFollowsCutsAtBothEndsAndTheirUndoing() {
        RecordLog log = new RecordLog();
        for (int size = 1; size <= 20; size++) {
            log.append("record " + size, size);
        }
        RecordLog.Removed tail = log.truncate(10);
        RecordLog.Removed head = log.discardBefore(4);
        assertThat(log.sizeBytes()).isEqualTo(5 + 6 + 7 + 8 + 9 + 10);

        log.restore(0, head);
        log.appendAll(tail);
        assertThat(log.sizeBytes()).isEqualTo(210);
        assertThat(log.read(19)).isEqualTo("record 20");
    }

    @Test
    void positionsOutsideTheLogAreRefused() {
        RecordLog log = new RecordLog();
        log.append("x", 1);

        assertThatThrownBy(() -> log.read(1))
                .isInstanceOf(IndexOutOfBoundsException.class)
                .hasMessage("position=1 must be between 0 and 0");
        assertThatThrownBy(() -> log.truncate(2)).hasMessageContaining("position=2");
    }
}
