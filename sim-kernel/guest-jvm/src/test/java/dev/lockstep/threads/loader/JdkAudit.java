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
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.tree.MethodInsnNode;

/** Derives which members of the JDK's API reach a {@link Sink}, and how each of them is handled. */
final class JdkAudit {
    static final int VISIBLE = ACC_PUBLIC | ACC_PROTECTED;

    private final RewriterProbe probe = new RewriterProbe();
    private final List<Entry> entries = new ArrayList<>();
    private final CallGraph graph;
    private final Reach reach;
    private final Reach beyondDifferences;
    private final List<AuditRule> adapters;
    private final Set<AuditRule> usedAdapters = new HashSet<>();
    private final Map<String, JdkClass> classes = JdkClass.readAll();
    private int rejectedWholesale;

    enum Status {
        SIMULATED,
        REJECTED,
        HARMLESS,
        KNOWN_DIFFERENCE,
        UNHANDLED
    }

    private record Entry(JdkClass owner, JdkMember member) {}

    /**
     * A member that reaches a sink.
     *
     * @param called the member, or the overload that the rewriter calls instead
     * @param open the sinks of {@code called} that decide the status
     */
    record Finding(JdkMember member, int sinks, Status status, JdkMember called, int open, Reach reach) {
        String chains() {
            return Sink.in(open).stream()
                    .map(sink -> sink + ": " + (called.equals(member) ? "" : member + " > ")
                            + reach.chain(called, sink).stream()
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
        adapters = rules.stream().filter(rule -> rule.role() == Role.ADAPTER).toList();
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
                    && isHandled(judge(entry))) {
                addBypasses(entry.owner, member, bypasses);
            }
        }
        return bypasses;
    }

    private void addBypasses(JdkClass type, JdkMember member, List<String> bypasses) {
        for (JdkClass subtype : type.subtypes) {
            if (member.equals(subtype.resolve(member.name + member.descriptor))) {
                if (subtype.isApi && probe.isResolved(subtype) && !isHandled(judge(new Entry(subtype, member)))) {
                    bypasses.add(member + " through " + subtype.name);
                }
                addBypasses(subtype, member, bypasses);
            }
        }
    }

    /** Call this after {@link #findings}. */
    List<AuditRule> unusedRules() {
        return reach.unusedRules().stream()
                .filter(rule -> !usedAdapters.contains(rule))
                .toList();
    }

    /** Returns whether a member of the API matches the pattern, and, if so required, has no substitute that takes precedence over its rejection. */
    boolean hasMember(MemberPattern pattern, boolean mustBeRejected) {
        return classes.values().stream()
                .filter(type -> type.isApi && pattern.mayMatch(type.name.replace('/', '.') + "."))
                .flatMap(type -> type.members().values().stream())
                .filter(member -> pattern.matches(member.toString()))
                .anyMatch(member -> !mustBeRejected
                        || !probe.isResolved(member.owner)
                        || (member.is(VISIBLE)
                                && probe.treatmentOf(member.owner, member).isRejected()));
    }

    String scope() {
        return entries.size() + " members examined, through " + graph.size() + " methods and fields; "
                + rejectedWholesale + " more are rejected with their class or package";
    }

    private void addEntries(JdkClass type) {
        Map<String, JdkMember> members = new LinkedHashMap<>();
        addMembers(type, members);
        boolean isRejected = RejectedCalls.describe(type.name, "anyMethod", "()V") != null;
        for (JdkMember member : members.values()) {
            if (isRejected
                    && (!probe.isResolved(type)
                            || probe.treatmentOf(type, member).isRejected())) {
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

    private static boolean isHandled(Finding finding) {
        return finding.status == Status.SIMULATED || finding.status == Status.REJECTED;
    }

    /** A substitute answers for all sinks of the member. Code around the member or its overload answers only for those that are listed for it. */
    private Finding judge(Entry entry) {
        JdkMember member = entry.member;
        int sinks = reach.of(member);
        Treatment treatment = probe.treatmentOf(entry.owner, member);
        JdkMember called = treatment.isKept() ? member : overloadIn(treatment, entry);
        int left = called == null || treatment.isRejected() ? 0 : reach.of(called) & ~adaptedSinks(treatment);
        if (called == null || left == 0) {
            Status status = treatment.isRejected() ? Status.REJECTED : Status.SIMULATED;
            return new Finding(member, sinks, status, member, sinks, reach);
        }
        int harmful = left & ~graph.listed(called, Set.of(Role.HARMLESS));
        int unhandled = harmful & beyondDifferences.of(called) & ~graph.listed(called, Set.of(Role.DIFFERENCE));
        if (unhandled != 0) {
            return new Finding(member, sinks, Status.UNHANDLED, called, unhandled, beyondDifferences);
        }
        if (harmful != 0) {
            return new Finding(member, sinks, Status.KNOWN_DIFFERENCE, called, harmful, reach);
        }
        return new Finding(
                member, sinks, (sinks & ~left) == 0 ? Status.HARMLESS : Status.SIMULATED, called, left, reach);
    }

    private @Nullable JdkMember overloadIn(Treatment treatment, Entry entry) {
        return treatment.calls().stream()
                .filter(call -> call.owner.equals(entry.owner.name))
                .map(call ->
                        Objects.requireNonNull(entry.owner.resolve(call.name + probe.originalOf(call.desc)), call.name))
                .findFirst()
                .orElse(null);
    }

    private int adaptedSinks(Treatment treatment) {
        int sinks = 0;
        for (MethodInsnNode call : treatment.calls()) {
            String signature = MemberPattern.signature(call.owner, call.name, call.desc);
            for (AuditRule adapter : adapters) {
                if (adapter.pattern().matches(signature)) {
                    usedAdapters.add(adapter);
                    sinks |= adapter.sinks();
                }
            }
        }
        return sinks;
    }
}
