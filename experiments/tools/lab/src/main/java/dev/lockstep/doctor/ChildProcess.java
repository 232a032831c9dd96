package dev.lockstep.doctor;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.probe.Probes;
import dev.lockstep.scenario.Scenario;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;

/**
 * The child's end of a {@link ChildJvmRun}: runs a scenario and communicates with the parent over standard input and
 * output.
 */
public final class ChildProcess {

    /** The system property that names a child JVM's {@link JvmProfile}. */
    public static final String PROPERTY = "lockstep.doctor";

    private static final long RESUME = -1;

    private ChildProcess() {}

    /** Returns this JVM's configuration, or empty if it is not a child of {@code lockstep doctor}. */
    public static Optional<JvmProfile> machine() {
        String name = System.getProperty(PROPERTY, "");
        return name.isEmpty() ? Optional.empty() : Optional.of(JvmProfile.valueOf(name));
    }

    /**
     * Reports this JVM's {@code Set.of} order, and redirects {@code System.out} so that other output cannot corrupt the
     * protocol.
     */
    public static void begin() {
        System.setOut(System.err);
        try {
            DataOutputStream out = new DataOutputStream(new FileOutputStream(FileDescriptor.out));
            out.writeUTF(Set.of("a", "b").iterator().next());
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot connect to the parent process", e);
        }
    }

    /** Runs a scenario, sending blocks until the parent requests the final report. */
    public static void run(Scenario scenario, long seed, JvmProfile machine, Probes probes) {
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(new FileOutputStream(FileDescriptor.out)));
        DataInputStream in = new DataInputStream(new BufferedInputStream(new FileInputStream(FileDescriptor.in)));
        EventReport report = RunReporter.run(scenario, seed, machine.hasPriorRun(), probes, block -> {
            try {
                write(block, out);
                return in.readLong();
            } catch (IOException e) {
                throw new UncheckedIOException("lost the connection to the parent process", e);
            }
        });
        try {
            byte[] text = LockstepMapper.json().write(report).getBytes(StandardCharsets.UTF_8);
            out.writeInt(text.length);
            out.write(text);
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException("lost the connection to the parent process", e);
        }
    }

    private static void write(ComparedRun.Block block, DataOutputStream out) throws IOException {
        out.writeInt(block.hashes().length);
        for (long hash : block.hashes()) {
            out.writeLong(hash);
        }
        out.writeLong(block.timeNanos());
        byte[] ending = block.ending().getBytes(StandardCharsets.UTF_8);
        out.writeInt(ending.length);
        out.write(ending);
        out.flush();
    }

    static ComparedRun.Block readBlock(DataInputStream in) throws IOException {
        long[] hashes = new long[in.readInt()];
        for (int i = 0; i < hashes.length; i++) {
            hashes[i] = in.readLong();
        }
        return new ComparedRun.Block(hashes, in.readLong(), readText(in));
    }

    static EventReport readReport(DataInputStream in) throws IOException {
        return LockstepMapper.json().read(readText(in), EventReport.class);
    }

    private static String readText(DataInputStream in) throws IOException {
        return new String(in.readNBytes(in.readInt()), StandardCharsets.UTF_8);
    }

    static void resume(DataOutputStream out) throws IOException {
        out.writeLong(RESUME);
        out.flush();
    }
}
