package org.example.logstore;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A key-value store that replays its log when it starts. The names of the constants below select its defects. */
public final class LogStore {

    /** A test changes the digit in the class file, as if it had recompiled the store. */
    public static final String DEFECTS_ON = "defects:1";

    static final String ERROR = "!error";
    static final String REJECTED = "!rejected";
    static final String NO_RESPONSE = "!none";

    /** What recovery does to some records. */
    public enum Damage {
        LOSE,
        /** Applies them again, after all others. */
        REPEAT,
        /** Applies them backwards, after all others. */
        REORDER,
        ALTER
    }

    /** The records that recovery damages. */
    public enum Extent {
        WHOLE_LOG,
        ONE_KEY,
        NEWER_HALF,
        OLDER_HALF,
        ONE_OLD_RECORD
    }

    /** How a write fails. */
    public enum Failure {
        THROWS,
        IS_REJECTED,
        HANGS
    }

    /** The writes that fail. */
    public enum Victims {
        EVERY_WRITE,
        EVERY_APPEND,
        WRITE_OF_ONE_CLIENT,
        WRITE_TO_SOME_KEYS,
        WRITE_AFTER_THE_FIRST_FEW,
        WRITE_AFTER_A_RESTART,
        EVERY_THIRD_WRITE,
        WRITE_IN_THE_FIRST_EIGHT_SECONDS
    }

    /** With this setting, two early writes get no response, and only the first of them takes effect. */
    public static final String TIMEOUTS = "TIMEOUTS";

    private static final int FEW = 8;

    private final List<String> settings;
    private final Map<String, String> values = new TreeMap<>();
    private final long startNanos = System.nanoTime();
    private final boolean hasRestarted;
    private final FileChannel log;
    private int writes;

    LogStore(String settings) throws IOException {
        this.settings = DEFECTS_ON.endsWith("1") ? List.of(settings.split(" ", -1)) : List.of();
        Path file = Path.of("/log");
        hasRestarted = Files.exists(file);
        if (hasRestarted) {
            recover(Files.readAllLines(file)).forEach(this::apply);
        }
        log = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        try (FileChannel directory = FileChannel.open(Path.of("/"))) {
            directory.force(true);
        }
    }

    private boolean has(Enum<?> setting) {
        return settings.contains(setting.name());
    }

    private List<String> recover(List<String> records) {
        List<String> inOrder = new ArrayList<>();
        List<String> last = new ArrayList<>();
        for (int i = 0; i < records.size(); i++) {
            String record = records.get(i);
            if (!isDamaged(records, i)) {
                inOrder.add(record);
            } else if (has(Damage.ALTER)) {
                inOrder.add(record.replaceFirst("^((\\S+ ){3}).", "$1?"));
            } else if (has(Damage.REPEAT)) {
                inOrder.add(record);
                last.add(record);
            } else if (has(Damage.REORDER)) {
                last.add(0, record);
            }
        }
        inOrder.addAll(last);
        return inOrder;
    }

    private boolean isDamaged(List<String> records, int index) {
        return has(Extent.WHOLE_LOG)
                || (has(Extent.ONE_KEY) && fields(records.get(index))[2].equals(fields(records.get(0))[2]))
                || has(index < records.size() / 2 ? Extent.OLDER_HALF : Extent.NEWER_HALF)
                || (has(Extent.ONE_OLD_RECORD) && index == records.size() % (FEW - 1));
    }

    /** A request or record consists of the client, the kind, the key and, for a write, the value. */
    private static String[] fields(String record) {
        return record.split(" ", 4);
    }

    private void apply(String record) {
        String[] fields = fields(record);
        values.merge(fields[2], fields[3], (old, added) -> fields[1].equals("append") ? old + added : added);
    }

    /** Returns the value of a read, an empty string, or one of the failures. */
    synchronized String execute(String request) throws IOException {
        String[] fields = fields(request);
        if (fields[1].equals("get")) {
            return values.getOrDefault(fields[2], "");
        }
        writes++;
        if (isVictim(Integer.parseInt(fields[0]), fields[1], fields[2])) {
            return has(Failure.HANGS) ? NO_RESPONSE : has(Failure.THROWS) ? ERROR : REJECTED;
        }
        boolean timesOut = settings.contains(TIMEOUTS) && (writes == FEW || writes == FEW + 1);
        if (!timesOut || writes == FEW) {
            log.write(ByteBuffer.wrap((request + "\n").getBytes(UTF_8)));
            log.force(false);
            apply(request);
        }
        return timesOut ? NO_RESPONSE : "";
    }

    private boolean isVictim(int client, String kind, String key) {
        return has(Victims.EVERY_WRITE)
                || (has(Victims.EVERY_APPEND) && kind.equals("append"))
                || (has(Victims.WRITE_OF_ONE_CLIENT) && client % 2 == 0)
                || (has(Victims.WRITE_TO_SOME_KEYS) && key.compareTo("k4") < 0)
                || (has(Victims.WRITE_AFTER_THE_FIRST_FEW) && writes > FEW)
                || (has(Victims.WRITE_AFTER_A_RESTART) && hasRestarted)
                || (has(Victims.EVERY_THIRD_WRITE) && writes % 3 == 0)
                || (has(Victims.WRITE_IN_THE_FIRST_EIGHT_SECONDS) && System.nanoTime() - startNanos < 8e9);
    }
}
