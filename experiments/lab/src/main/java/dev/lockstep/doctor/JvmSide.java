package dev.lockstep.doctor;

import dev.lockstep.execution.ChildJvm;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A run in a JVM of its own. */
public final class JvmSide implements Side {

    /** Each start of a JVM draws one of two orders. So many in a row that are the same are a defect. */
    private static final int MOST_STARTS = 40;

    private static final Pattern RELEASE = Pattern.compile("(?m)^JAVA_VERSION=\"(\\d{1,3})");
    private static final long BYTES_PER_MEGABYTE = 1 << 20;
    private static final long LEAST_MEGABYTES = 512;

    private final Machine machine;
    private final Process process;
    private final Path errors;
    private final DataInputStream in;
    private final DataOutputStream out;
    private final String firstOfSet;

    private JvmSide(Machine machine, List<String> command) throws IOException {
        this.machine = machine;
        this.errors = Files.createTempFile("lockstep-doctor", ".txt");
        // whoever ends the program by Ctrl-C does not come to close()
        errors.toFile().deleteOnExit();
        this.process = ChildJvm.builder(command).redirectError(errors.toFile()).start();
        this.in = new DataInputStream(new BufferedInputStream(process.getInputStream()));
        this.out = new DataOutputStream(process.getOutputStream());
        try {
            this.firstOfSet = in.readUTF();
        } catch (IOException e) {
            throw failed(e);
        }
    }

    /**
     * Starts a JVM for each machine. The second one has another order of {@code Set.of} than the first.
     *
     * @param otherJdk folder of the JDK of the second one; the others have that of this process
     * @param classPath where Lockstep is
     * @param mainClass begins as {@link WitnessProcess} says
     * @param words what the main class is given
     * @throws WitnessFailedException if a JVM cannot be started
     */
    public static List<Side> start(
            List<Machine> machines, Path otherJdk, String classPath, String mainClass, List<String> words) {
        List<Side> sides = new ArrayList<>();
        String usual = "";
        try {
            for (Machine machine : machines) {
                Path jdk = machine == Machine.OTHER ? otherJdk : ownJdk();
                List<String> command = command(machine, jdk, classPath, mainClass, words);
                JvmSide side = new JvmSide(machine, command);
                for (int i = 1; machine == Machine.OTHER && side.firstOfSet.equals(usual) && i < MOST_STARTS; i++) {
                    side.close();
                    side = new JvmSide(machine, command);
                }
                usual = machine == Machine.USUAL ? side.firstOfSet : usual;
                sides.add(side);
            }
            return sides;
        } catch (IOException e) {
            sides.forEach(Side::close);
            throw new UncheckedIOException("a JVM could not be started", e);
        } catch (WitnessFailedException e) {
            sides.forEach(Side::close);
            throw e;
        }
    }

    /** The folder of the JDK that runs this process. */
    public static Path ownJdk() {
        return Path.of(System.getProperty("java.home"));
    }

    /** The feature version of the JDK in a directory, such as 17; empty if it has no {@code release} file that states it. */
    public static OptionalInt featureVersion(Path jdk) {
        try {
            Matcher version = RELEASE.matcher(Files.readString(jdk.resolve("release"), StandardCharsets.ISO_8859_1));
            return version.find() ? OptionalInt.of(Integer.parseInt(version.group(1))) : OptionalInt.empty();
        } catch (IOException missing) {
            return OptionalInt.empty();
        }
    }

    private static List<String> command(
            Machine machine, Path jdk, String classPath, String mainClass, List<String> words) {
        long megabytes = Math.max(LEAST_MEGABYTES, Runtime.getRuntime().maxMemory() / BYTES_PER_MEGABYTE / 2);
        List<String> command = new ArrayList<>();
        command.add(jdk.resolve("bin").resolve("java").toString());
        command.addAll(List.of(
                "-XX:+UnlockExperimentalVMOptions",
                "-XX:+IgnoreUnrecognizedVMOptions",
                "-XX:+DisplayVMOutputToStderr",
                "-Xmx" + megabytes + "m"));
        command.addAll(machine.options());
        command.addAll(List.of("-D" + WitnessProcess.PROPERTY + "=" + machine.name(), "-cp", classPath, mainClass));
        command.addAll(words);
        return command;
    }

    @Override
    public long mostEvents() {
        return machine.mostEvents();
    }

    @Override
    public Block next() {
        try {
            return WitnessProcess.readBlock(in);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    @Override
    public void goOn() {
        try {
            WitnessProcess.goOn(out);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    @Override
    public Testimony tell(long event) {
        try {
            out.writeLong(event);
            out.flush();
            return WitnessProcess.readTestimony(in);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
        try {
            process.waitFor();
            Files.deleteIfExists(errors);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot remove " + errors, e);
        }
    }

    /** What the JVM had to say when it ended before its time. */
    private WitnessFailedException failed(IOException cause) {
        String text;
        try {
            process.waitFor();
            text = Files.readString(errors, StandardCharsets.ISO_8859_1).strip();
        } catch (IOException unreadable) {
            text = "";
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            text = "";
        }
        int exitCode = process.isAlive() ? 0 : process.exitValue();
        close();
        return new WitnessFailedException(machine, exitCode, text, cause);
    }
}
