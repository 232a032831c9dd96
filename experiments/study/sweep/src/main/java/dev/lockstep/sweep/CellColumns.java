package dev.lockstep.sweep;

import dev.lockstep.node.Internal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Optional columns that are appended to the standard columns of {@code cells.csv}. */
@Internal
public interface CellColumns {

    /** No additional columns. */
    CellColumns NONE = new CellColumns() {

        @Override
        public List<String> names() {
            return List.of();
        }

        @Override
        public List<@Nullable Object> values(Cell cell, String measure) {
            return List.of();
        }
    };

    /** Returns the column headers. */
    List<String> names();

    /** Returns one value per column for the row of a cell and metric. A null value leaves the field empty. */
    List<@Nullable Object> values(Cell cell, String measure);
}
