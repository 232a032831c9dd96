package dev.lockstep.doctor;

import dev.lockstep.execution.ChildJvm;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A run in a child JVM. */
public final class ChildJvmRun implements ComparedRun {

    /** Each JVM start picks one of two iteration orders at random. This many equal picks in a row indicate a bug. */
    private static final int MAX_STARTS = 40;

    private static final Pattern RELEASE = Pattern.compile("(?m)^JAVA_VERSION=\"(\\d{1,3})");
    private static final Pattern INHERITED = Pattern.compile(
            "--(add-(opens|exports|reads|modules)|enable-native-access)=.*|--enable-preview|-Xss.*"
                    // with the default inlining, the optimizing compiler takes more CPU time than the run
                    + "|-XX:(Tier4\\w+|FreqInlineSize|MaxInlineLevel|InlineSmallCode|LoopUnrollLimit|LoopOptsCount)=.*"
                    + "|-(ea|da|enableassertions|disableassertions)(:.*)?"
                    + "|-D(lockstep\\.(continuations|callbackBudget|callbackEffects)=|(?!lockstep\\.|com\\.sun\\.management\\.)).*");
    private static final long BYTES_PER_MEGABYTE = 1 << 20;
    private static final long MIN_MEGABYTES = 512;

    private final JvmProfile machine;
    private final Process process;
    private final Path errors;
    private final DataInputStream in;
    private final DataOutputStream out;
    private final String firstOfSet;

    private ChildJvmRun(JvmProfile machine, List<String> command) throws IOException {
        this.machine = machine;
        this.errors = Files.createTempFile("lockstep-doctor", ".txt");
        // close() is not reached after Ctrl-C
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
     * Starts one JVM per configuration. The second is restarted until its {@code Set.of} order differs from the
     * first's.
     *
     * @param otherJdk the JDK home for the second JVM; the others use this process's JDK
     * @param classPath the class path of Lockstep
     * @param mainClass a main class that follows the protocol of {@link ChildProcess}
     * @param arguments the arguments of the main class
     * @param loaded receives the classes that the first JVM loads
     * @throws ChildFailedException if a JVM exits during startup
     */
    public static List<ComparedRun> start(
            List<JvmProfile> machines,
            Path otherJdk,
            String classPath,
            String mainClass,
            List<String> arguments,
            LoadedClasses loaded) {
        List<ComparedRun> sides = new ArrayList<>();
        String referenceOrder = "";
        try {
            for (JvmProfile machine : machines) {
                Path jdk = machine == JvmProfile.OTHER ? otherJdk : ownJdk();
                List<String> command = command(machine, jdk, classPath, mainClass, arguments);
                if (sides.isEmpty()) {
                    command.add(1, loaded.option());
                }
                ChildJvmRun side = new ChildJvmRun(machine, command);
                for (int i = 1;
                        machine == JvmProfile.OTHER && side.firstOfSet.equals(referenceOrder) && i < MAX_STARTS;
                        i++) {
                    side.close();
                    side = new ChildJvmRun(machine, command);
                }
                referenceOrder = machine == JvmProfile.USUAL ? side.firstOfSet : referenceOrder;
                sides.add(side);
            }
            return sides;
        } catch (IOException e) {
            sides.forEach(ComparedRun::close);
            throw new UncheckedIOException("a JVM could not be started", e);
        } catch (ChildFailedException e) {
            sides.forEach(ComparedRun::close);
            throw e;
        }
    }

    /** Returns the home directory of the JDK that runs this process. */
    public static Path ownJdk() {
        return Path.of(System.getProperty("java.home"));
    }

    /**
     * Returns the feature version of a JDK, such as 17, or empty if its {@code release} file is missing or does not
     * state it.
     */
    public static OptionalInt featureVersion(Path jdk) {
        try {
            Matcher version = RELEASE.matcher(Files.readString(jdk.resolve("release"), StandardCharsets.ISO_8859_1));
            return version.find() ? OptionalInt.of(Integer.parseInt(version.group(1))) : OptionalInt.empty();
        } catch (IOException missing) {
            return OptionalInt.empty();
        }
    }

    private static List<String> command(
            JvmProfile machine, Path jdk, String classPath, String mainClass, List<String> arguments) {
        long megabytes = Math.max(MIN_MEGABYTES, Runtime.getRuntime().maxMemory() / BYTES_PER_MEGABYTE / 2);
        List<String> command = new ArrayList<>();
        command.add(jdk.resolve("bin").resolve("java").toString());
        command.addAll(inherited(machine, ManagementFactory.getRuntimeMXBean().getInputArguments()));
        command.addAll(List.of(
                "-XX:+UnlockExperimentalVMOptions",
                "-XX:+IgnoreUnrecognizedVMOptions",
                "-XX:+DisplayVMOutputToStderr",
                // the JVM logs its warnings to standard output, which carries the events
                "-Xlog:all=off:stdout",
                "-Xmx" + megabytes + "m"));
        command.addAll(machine.options());
        command.addAll(List.of("-D" + ChildProcess.PROPERTY + "=" + machine.name(), "-cp", classPath, mainClass));
        command.addAll(arguments);
        return command;
    }

    /**
     * Returns the options of this JVM that the code under test may need, or that only save time. Those of a profile take precedence.
     *
     * <p>Only the interpreter gets the AOT cache, where loading classes is slowest. Cached objects can have the same identity hashes
     * in every JVM, and cached classes would appear in the reference's {@link LoadedClasses}.
     */
    static List<String> inherited(JvmProfile machine, List<String> options) {
        return options.stream()
                .filter(option -> INHERITED.matcher(option).matches()
                        || (machine == JvmProfile.INTERPRETED && option.startsWith("-XX:AOTCache=")))
                .toList();
    }

    @Override
    public long maxEvents() {
        return machine.maxEvents();
    }

    @Override
    public Block next() {
        try {
            return ChildProcess.readBlock(in);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    @Override
    public void resume() {
        try {
            ChildProcess.resume(out);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    @Override
    public EventReport report(long event) {
        try {
            out.writeLong(event);
            out.flush();
            return ChildProcess.readReport(in);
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

    /** Builds the exception for a JVM that exited prematurely, with its exit code and error output. */
    private ChildFailedException failed(IOException cause) {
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
        return new ChildFailedException(machine, exitCode, text, cause);
    }
}
