package dev.lockstep.threads.loader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.lockstep.threads.loader.JdkAudit.Finding;
import dev.lockstep.threads.loader.JdkAudit.Status;
import dev.lockstep.threads.scheduler.JdkInternals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Every member of the JDK's API that reaches the machine must be simulated, rejected or listed with a reason. {@code
 * -Daudit.report=FILE} writes the status and the call chains of each.
 */
@Tag("full")
@Tag("golden")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class JdkAuditTest {
    private static final int JDK = Runtime.version().feature();

    private List<Finding> findings = List.of();
    private List<AuditRule> unusedRules = List.of();
    private List<String> bypasses = List.of();
    private List<String> unusedRejections = List.of();

    @BeforeAll
    void audit() throws IOException {
        assumeTrue(JdkInternals.isSupported(JDK), "this JDK is not supported");
        JdkAudit audit = new JdkAudit(Stream.of("sinks.txt", "harmless.txt", "differences.txt")
                .flatMap(resource -> AuditRule.read(resource).stream())
                .toList());
        findings = audit.findings();
        bypasses = audit.bypasses();
        unusedRules = audit.unusedRules();
        unusedRejections = RejectedCalls.lines().stream()
                .filter(line -> line.startsWith(" "))
                .filter(line -> !audit.hasMember(
                        new MemberPattern(line.replaceAll("^ +([+-] )?| ->.*", "")), line.contains("+ ")))
                .toList();
        System.out.println("JDK " + JDK + ": " + audit.scope() + "\n" + counts());
        String report = System.getProperty("audit.report");
        if (report != null) {
            Files.write(
                    Path.of(report),
                    findings.stream()
                            .flatMap(finding -> finding.chains().lines().map(chain -> finding.status() + " " + chain))
                            .toList());
        }
    }

    @Test
    void everyMemberThatReachesTheMachineIsHandled() {
        assertThat(findings.stream()
                        .filter(finding -> finding.status() == Status.UNHANDLED)
                        .map(finding -> "\n" + finding.chains())
                        .limit(100))
                .as("simulate these, or add them to rejected-calls.txt, harmless.txt or differences.txt")
                .isEmpty();
    }

    @Test
    void noSubclassBypassesASubstituteOrRejection() {
        // the order of a linked map does not depend on hashes, and a null cipher draws no random numbers
        assertThat(bypasses)
                .isNotEmpty()
                .filteredOn(bypass -> !bypass.endsWith("/LinkedHashMap") && !bypass.endsWith("/NullCipher"))
                .isEmpty();
    }

    @Test
    void everyRuleMatchesSomething() {
        assertThat(unusedRules.stream().map(rule -> "\n" + rule.role() + " " + rule.pattern()))
                .isEmpty();
    }

    @Test
    void everyRejectionMatchesSomething() {
        assertThat(unusedRejections).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "CLOCK, java.time.ZonedDateTime.now(ZoneId)",
        "CLOCK, java.time.chrono.JapaneseDate.now()",
        "CLOCK, java.util.logging.LogRecord.<init>(Level String)",
        "CLOCK, java.util.Calendar.getInstance()",
        "CLOCK, java.util.GregorianCalendar.<init>()",
        "CLOCK, java.util.zip.ZipOutputStream.putNextEntry(ZipEntry)",
        "RANDOM, java.lang.StrictMath.random()",
        "RANDOM, java.util.Collections.shuffle(List)",
        "RANDOM, java.util.UUID.randomUUID()",
        "RANDOM, java.nio.file.Files.createTempFile(String String FileAttribute[])",
        "HASH, java.lang.Object.toString()",
        "HASH, java.util.Objects.hash(Object[])",
        "HASH, java.util.Hashtable.put(Object Object)",
        "FILES, java.util.Scanner.<init>(File)",
        "FILES, java.nio.file.Files.createTempFile(String String FileAttribute[])",
        "NETWORK, java.net.InetAddress.getByName(String)",
        "NETWORK, java.net.URL.hashCode()",
        "NETWORK, java.net.SocketPermission.implies(Permission)",
        "THREADS, java.util.Arrays.parallelSort(int[])",
        "THREADS, java.util.Timer.<init>()",
        "PROPERTIES, java.lang.ProcessBuilder.environment()",
        "LOCALE, java.lang.String.toLowerCase()",
        "ZONE, java.util.Date.toString()",
        "CHARSET, java.lang.String.getBytes()",
        "CONSOLE, java.lang.System.in()",
        "STATICS, java.util.Locale.setDefault(Locale)",
        "STATICS, java.net.URL.setURLStreamHandlerFactory(URLStreamHandlerFactory)",
        "NATIVE, java.lang.management.ManagementFactory.getPlatformMXBean(Class)",
        "NATIVE, java.lang.Runtime.availableProcessors()"
    })
    void theAuditFindsKnownLeaks(Sink sink, String member) {
        assertThat(sinksOf(member)).contains(sink);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "java.util.ArrayList.add(Object)",
                "java.lang.Integer.parseInt(String)",
                "java.time.Instant.ofEpochMilli(long)",
                "java.time.ZonedDateTime.now(Clock)",
                "java.util.Collections.shuffle(List Random)",
                "java.util.regex.Pattern.compile(String)",
                "java.nio.file.Files.delete(Path)"
            })
    void theAuditIgnoresCodeThatDependsOnlyOnItsArguments(String member) {
        assertThat(sinksOf(member)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "SIMULATED, java.lang.System.nanoTime()",
        "SIMULATED, java.util.Date.<init>()",
        "SIMULATED, java.util.Timer.<init>()",
        "SIMULATED, java.net.Socket.connect(SocketAddress)",
        "SIMULATED, java.rmi.server.UID.<init>()",
        "REJECTED, java.util.logging.LogManager.<init>()",
        "HARMLESS, java.util.concurrent.atomic.LongAdder.add(long)",
        "KNOWN_DIFFERENCE, java.lang.System.mapLibraryName(String)"
    })
    void theRewriterAndTheRulesDecideTheStatus(Status status, String member) {
        assertThat(findingsOf(member).map(Finding::status)).containsExactly(status);
    }

    private List<Sink> sinksOf(String member) {
        return findingsOf(member)
                .flatMap(finding -> Sink.in(finding.sinks()).stream())
                .toList();
    }

    private Stream<Finding> findingsOf(String member) {
        return findings.stream().filter(finding -> finding.member().toString().equals(member));
    }

    private String counts() {
        List<String> bySink = new ArrayList<>();
        for (Sink sink : Sink.values()) {
            bySink.add(findings.stream()
                            .filter(finding -> (finding.sinks() & sink.bit()) != 0)
                            .count() + " " + sink);
        }
        List<String> byStatus = new ArrayList<>();
        for (Status status : Status.values()) {
            byStatus.add(findings.stream()
                            .filter(finding -> finding.status() == status)
                            .count() + " "
                    + status.name().toLowerCase(Locale.ROOT).replace('_', ' '));
        }
        return findings.size() + " reach a sink: " + String.join(", ", bySink) + "\n" + String.join(", ", byStatus);
    }
}
