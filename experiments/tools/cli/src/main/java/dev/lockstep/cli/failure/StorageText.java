package dev.lockstep.cli.failure;

import dev.lockstep.debug.Debugger;
import dev.lockstep.state.StorageState;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Lists a node's storage for the debugger. */
final class StorageText {

    private static final int MAX_LOG_RECORDS = 20;

    private StorageText() {}

    /** Lists the cells, the tail of the log, and all unsynced data. */
    static List<String> lines(Debugger debugger, StorageState storage) {
        Set<String> names = new LinkedHashSet<>(storage.names());
        List<String> log = storage.written().keySet().stream()
                .filter(name -> name.startsWith("log["))
                .toList();
        List<String> omitted = log.subList(0, Math.max(0, log.size() - MAX_LOG_RECORDS)).stream()
                .filter(storage::isSynced)
                .toList();
        List<String> lines = new ArrayList<>();
        omitted.forEach(names::remove);
        names.forEach(name -> lines.add(line(debugger, storage, name)));
        if (!omitted.isEmpty()) {
            lines.add("and " + omitted.size() + " earlier log records, all synced");
        }
        return lines.isEmpty() ? List.of("the storage is empty") : lines;
    }

    static String line(Debugger debugger, StorageState storage, String name) {
        Object written = storage.written().get(name);
        Object synced = storage.synced().get(name);
        String item = name
                + (written == null
                        ? " is removed"
                        : " = " + StorageState.indexOf(name, written) + debugger.text(written));
        if (storage.isSynced(name)) {
            return "synced    " + item;
        }
        return "UNSYNCED  " + item + (synced == null ? "" : "; on disk: " + debugger.text(synced));
    }
}
