package dev.lockstep.cli.failure;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.doctor.DeterminismCheck;
import dev.lockstep.doctor.EventDetails;
import dev.lockstep.doctor.EventReport;
import dev.lockstep.doctor.EventReport.Call;
import dev.lockstep.doctor.JvmProfile;
import dev.lockstep.probe.CallLocation;
import dev.lockstep.probe.Leak;
import dev.lockstep.results.TextTable;
import dev.lockstep.state.ContentText;
import java.io.PrintStream;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Prints the findings of {@code lockstep doctor}. */
final class DoctorReport {

    private static final int MAX_CALLS = 12;
    private static final int MAX_VALUE_LENGTH = 60;
    private static final int REMEDY_WIDTH = 80;

    private final PrintStream out;
    private final boolean hasThirdPartyCode;
    private final List<CallLocation> suspects;
    private final boolean all;

    /**
     * Creates a report.
     *
     * @param hasThirdPartyCode whether third-party classes are loaded
     * @param suspects the suspicious call sites in those classes, whether or not they were executed
     * @param all whether to list every call site
     */
    DoctorReport(PrintStream out, boolean hasThirdPartyCode, List<CallLocation> suspects, boolean all) {
        this.out = out;
        this.hasThirdPartyCode = hasThirdPartyCode;
        this.suspects = suspects;
        this.all = all;
    }

    void print(DeterminismCheck.Finding finding) {
        for (JvmProfile machine : JvmProfile.values()) {
            out.println("JVM " + (machine.ordinal() + 1) + "  " + machine.description());
        }
        out.println();
        if (finding.agrees()) {
            printAgreement(finding);
        } else if (finding.ending() != null && finding.otherEnding() != null) {
            printResults(finding, finding.ending(), finding.otherEnding());
        } else {
            printEvent(finding);
        }
        if (hasThirdPartyCode || finding.first().hostsThreads()) {
            printCalls(finding);
        } else {
            out.println("The protocol is part of Lockstep, whose build already rejects nondeterministic calls.");
        }
    }

    private void printAgreement(DeterminismCheck.Finding finding) {
        JsonNode result = LockstepMapper.json().readTree(String.valueOf(finding.ending()));
        out.println(String.format(
                Locale.ROOT,
                "The runs are identical: %,d events, fingerprint %s.",
                finding.events(),
                JsonNodes.text(result.path("fingerprint"))));
        for (JsonNode violation : result.path("violations")) {
            out.println("In all of them " + JsonNodes.text(violation.path("invariant")) + " is violated: "
                    + JsonNodes.text(violation.path("detail")));
        }
    }

    private void printEvent(DeterminismCheck.Finding finding) {
        EventReport first = finding.first();
        EventReport second = finding.second();
        long timeNanos = first.event() == null && second != null ? second.timeNanos() : first.timeNanos();
        out.println(String.format(
                Locale.ROOT,
                "The runs diverge at event %,d, at %s of virtual time:",
                finding.events() + 1,
                DurationText.formatNanos(timeNanos)));
        printEvent(1, first);
        if (second != null) {
            printEvent(finding.other() + 1, second);
            if (first.event() != null
                    && first.event().equals(second.event())
                    && first.timeNanos() != second.timeNanos()) {
                out.println("  The same event occurs at " + DurationText.formatNanos(second.timeNanos()) + " in JVM "
                        + (finding.other() + 1) + ".");
            }
            printDifferences(first, second, finding.other() + 1);
        }
        if (first.event() == null && second != null) {
            printCausalTrace(finding.other() + 1, second);
        } else {
            printCausalTrace(1, first);
        }
    }

    private void printDifferences(EventReport first, EventReport second, int otherJvm) {
        boolean looksTheSame = Objects.equals(first.event(), second.event());
        for (EventDetails.Difference difference : first.details().differences(second.details(), looksTheSame)) {
            out.println(difference.heading() + ":");
            out.println("  JVM 1  " + difference.first());
            out.println("  JVM " + otherJvm + "  " + difference.second());
        }
    }

    private void printCausalTrace(int jvm, EventReport report) {
        if (!report.story().isEmpty()) {
            out.println();
            out.println("Causal trace in JVM " + jvm + ":");
            report.story().forEach(sentence -> out.println("  " + sentence));
        }
    }

    private void printEvent(int jvm, EventReport report) {
        out.println("  JVM " + jvm + "  " + (report.event() == null ? "has ended" : report.event()));
        if (report.cause() != null) {
            out.println("         because " + report.cause());
        }
    }

    /**
     * Reports runs with identical events but different results. The differing value was never sent in a message; it
     * reached only clients, checks or metrics.
     */
    private void printResults(DeterminismCheck.Finding finding, String ending, String otherEnding) {
        out.println(
                String.format(Locale.ROOT, "All %,d events are identical, but the results differ:", finding.events()));
        JsonNode first = LockstepMapper.json().readTree(ending);
        JsonNode second = LockstepMapper.json().readTree(otherEnding);
        for (Iterator<String> names = first.propertyNames().iterator(); names.hasNext(); ) {
            String name = names.next();
            if (!first.get(name).equals(second.get(name))) {
                out.println("  " + name + "  JVM 1: " + shortened(first.get(name)) + "   JVM " + (finding.other() + 1)
                        + ": " + shortened(second.get(name)));
            }
        }
        if (finding.second() != null) {
            printDifferences(finding.first(), finding.second(), finding.other() + 1);
        }
    }

    private static String shortened(@Nullable JsonNode value) {
        return ContentText.of(value == null ? "nothing" : value, MAX_VALUE_LENGTH);
    }

    private void printCalls(DeterminismCheck.Finding finding) {
        List<Call> calls = finding.first().calls().stream()
                .sorted(Comparator.comparing(Call::suspicion).thenComparing(Call::leak))
                .toList();
        out.println();
        if (calls.isEmpty()) {
            out.println(
                    finding.first().hostsThreads()
                            ? "The code outside the threaded guest made no suspicious call."
                            : "The protocol and its libraries made no suspicious call.");
        } else {
            out.println("Suspicious calls that the protocol and its libraries made in JVM 1"
                    + (finding.agrees() ? ", harmless in this run:" : ":"));
            List<Call> listed = calls.subList(0, all ? calls.size() : Math.min(calls.size(), MAX_CALLS));
            out.println(table(listed, finding.agrees()));
            if (!all && calls.size() > MAX_CALLS) {
                out.println("and " + (calls.size() - MAX_CALLS) + " more: --all lists them");
            }
            printRemedies(listed);
        }
        if (finding.first().hostsThreads()) {
            out.println(
                    "Calls of the threaded guest are not listed. All JVMs had today's date, so this does not show that the guest never reads it.");
        } else {
            printOthers(calls);
        }
    }

    private static TextTable table(List<Call> calls, boolean agrees) {
        TextTable table = new TextTable().text("where").text("call").figures("count");
        if (!agrees) {
            table.text("when");
        }
        for (Call call : calls) {
            String times = String.format(Locale.ROOT, "%,d", call.times());
            if (agrees) {
                table.row(call.where(), call.call(), times);
            } else {
                table.row(call.where(), call.call(), times, made(call));
            }
        }
        return table;
    }

    private static String made(Call call) {
        return switch (call.suspicion()) {
            case IN_CAUSE -> "just before";
            case BY_NODE -> "earlier, by that node";
            case ELSEWHERE -> "elsewhere";
        };
    }

    private void printRemedies(List<Call> calls) {
        Set<Leak> leaks = EnumSet.noneOf(Leak.class);
        calls.forEach(call -> leaks.add(call.leak()));
        out.println();
        TextTable table = new TextTable().text("source of nondeterminism").text("remedy", REMEDY_WIDTH);
        leaks.forEach(leak -> table.row(leak.cause(), leak.remedy()));
        out.println(table);
    }

    private void printOthers(List<Call> made) {
        Set<String> known = new TreeSet<>();
        made.forEach(call -> known.add(call.where() + call.call()));
        List<CallLocation> others = suspects.stream()
                .filter(place -> !known.contains(place.where() + place.call()))
                .toList();
        if (others.isEmpty()) {
            return;
        }
        out.println();
        if (all) {
            out.println("Not called in this run:");
            TextTable table = new TextTable().text("where").text("call");
            others.forEach(place -> table.row(place.where(), place.call()));
            out.println(table);
            return;
        }
        Map<Leak, Integer> counts = new EnumMap<>(Leak.class);
        others.forEach(place -> counts.merge(place.leak(), 1, Integer::sum));
        StringBuilder text = new StringBuilder("Not called in this run (--all lists them): ");
        counts.forEach((leak, count) ->
                text.append(count).append(" of ").append(leak.cause()).append(", "));
        out.println(text.substring(0, text.length() - 2));
    }
}
