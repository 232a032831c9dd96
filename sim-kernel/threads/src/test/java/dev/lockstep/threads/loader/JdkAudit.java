package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.ACC_INTERFACE;
import static org.objectweb.asm.Opcodes.ACC_PROTECTED;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;

import dev.lockstep.threads.loader.AuditRule.Role;
import dev.lockstep.threads.loader.CallGraph.Reach;
import dev.lockstep.threads.loader.RewriterProbe.Treatment;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Derives which members of the JDK's API reach a {@link Sink}, and how each of them is handled. */
final class JdkAudit {
    static final int VISIBLE = ACC_PUBLIC | ACC_PROTECTED;

    private final RewriterProbe probe = new RewriterProbe();
    private final List<Entry> entries = new ArrayList<>();
    private final CallGraph graph;
    private final Reach reach;
    private final Reach beyondDifferences;
    private final Reach beyondPending;
    private final Map<String, JdkClass> classes = JdkClass.readAll();
    private int rejectedWholesale;

    enum Status {
        SIMULATED,
        REJECTED,
        HARMLESS,
        KNOWN_DIFFERENCE,
        PENDING,
        UNHANDLED
    }

    private record Entry(JdkClass owner, JdkMember member) {}

    /**
     * A member that reaches a sink.
     *
     * @param open the sinks that decide the status
     */
    record Finding(JdkMember member, int sinks, Status status, int open, Reach reach) {
        String chains() {
            return Sink.in(open).stream()
                    .map(sink -> sink + ": "
                            + reach.chain(member, sink).stream()
                                    .map(JdkMember::toString)
                                    .collect(Collectors.joining(" > ")))
                    .collect(Collectors.joining("\n"));
        }
    }

    JdkAudit(List<AuditRule> rules) {
        classes.values().stream().filter(type -> type.isApi).forEach(this::addEntries);
        graph = new CallGraph(
                classes, rules, entries.stream().map(Entry::member).toList());
        reach = graph.new Reach(EnumSet.of(Role.CUT));
        beyondDifferences = graph.new Reach(EnumSet.of(Role.CUT, Role.DIFFERENCE));
        beyondPending = graph.new Reach(EnumSet.of(Role.CUT, Role.DIFFERENCE, Role.PENDING));
    }

    List<Finding> findings() {
        return entries.stream()
                .filter(entry -> reach.of(entry.member) != 0)
                .map(this::judge)
                .toList();
    }

    /** Returns the ways to bypass a substitute or a rejection by naming a subclass that inherits the member. */
    List<String> bypasses() {
        List<String> bypasses = new ArrayList<>();
        for (Entry entry : entries) {
            JdkMember member = entry.member;
            boolean isInherited =
                    member.isOverridable() || (member.is(ACC_STATIC) && (member.owner.access & ACC_INTERFACE) == 0);
            if (isInherited
                    && reach.of(member) != 0
                    && !member.owner.name.equals(ClassNames.OBJECT)
                    && probe.treatmentOf(entry.owner, member) != Treatment.UNCHANGED) {
                addBypasses(entry.owner, member, bypasses);
            }
        }
        return bypasses;
    }

    private void addBypasses(JdkClass type, JdkMember member, List<String> bypasses) {
        for (JdkClass subtype : type.subtypes) {
            if (member.equals(subtype.resolve(member.name + member.descriptor))) {
                if (subtype.isApi
                        && probe.isResolved(subtype)
                        && probe.treatmentOf(subtype, member) == Treatment.UNCHANGED) {
                    bypasses.add(member + " through " + subtype.name);
                }
                addBypasses(subtype, member, bypasses);
            }
        }
    }

    List<AuditRule> unusedRules() {
        return reach.unusedRules();
    }

    /** Returns whether a member of the API matches the pattern. */
    boolean hasMember(MemberPattern pattern) {
        return classes.values().stream()
                .filter(type -> type.isApi && pattern.mayMatch(type.name.replace('/', '.') + "."))
                .flatMap(type -> type.members().values().stream())
                .anyMatch(member -> pattern.matches(member.toString()));
    }

    String scope() {
        return entries.size() + " members examined, through " + graph.size() + " methods and fields; "
                + rejectedWholesale + " more are rejected with their class or package";
    }

    private void addEntries(JdkClass type) {
        Map<String, JdkMember> members = new LinkedHashMap<>();
        addMembers(type, members);
        boolean isRejected = RejectedCalls.describe(type.name, "anyMethod", "()V", LoadSettings.LATEST) != null;
        for (JdkMember member : members.values()) {
            if (isRejected && (!probe.isResolved(type) || probe.treatmentOf(type, member) == Treatment.REJECTED)) {
                rejectedWholesale++;
            } else {
                entries.add(new Entry(type, member));
            }
        }
    }

    /** Adds the visible members that the class declares, or inherits from classes outside the API. */
    private static void addMembers(JdkClass type, Map<String, JdkMember> members) {
        type.members().forEach((key, member) -> {
            if (member.is(VISIBLE) && !member.is(ACC_SYNTHETIC)) {
                members.putIfAbsent(key, member);
            }
        });
        for (JdkClass supertype : type.supertypes) {
            if (!supertype.isApi) {
                Map<String, JdkMember> inherited = new LinkedHashMap<>();
                addMembers(supertype, inherited);
                inherited.values().removeIf(member -> member.name.equals("<init>"));
                inherited.forEach(members::putIfAbsent);
            }
        }
    }

    private Finding judge(Entry entry) {
        JdkMember member = entry.member;
        int sinks = reach.of(member);
        Treatment treatment = probe.treatmentOf(entry.owner, member);
        if (treatment != Treatment.UNCHANGED) {
            Status status = treatment == Treatment.REJECTED ? Status.REJECTED : Status.SIMULATED;
            return new Finding(member, sinks, status, sinks, reach);
        }
        int harmful = sinks & ~graph.listed(member, Set.of(Role.HARMLESS));
        int unknown = harmful & beyondDifferences.of(member) & ~graph.listed(member, Set.of(Role.DIFFERENCE));
        int unhandled = unknown & beyondPending.of(member) & ~graph.listed(member, Set.of(Role.PENDING));
        if (unhandled != 0) {
            return new Finding(member, sinks, Status.UNHANDLED, unhandled, beyondPending);
        }
        if (unknown != 0) {
            return new Finding(member, sinks, Status.PENDING, unknown, beyondDifferences);
        }
        return harmful != 0
                ? new Finding(member, sinks, Status.KNOWN_DIFFERENCE, harmful, reach)
                : new Finding(member, sinks, Status.HARMLESS, sinks, reach);
    }
}
