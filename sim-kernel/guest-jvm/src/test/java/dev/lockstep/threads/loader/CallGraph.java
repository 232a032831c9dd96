package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.ACC_ABSTRACT;
import static org.objectweb.asm.Opcodes.ACC_NATIVE;
import static org.objectweb.asm.Opcodes.INVOKEINTERFACE;
import static org.objectweb.asm.Opcodes.INVOKEVIRTUAL;
import static org.objectweb.asm.Opcodes.NEW;

import dev.lockstep.threads.loader.AuditRule.Role;
import dev.lockstep.threads.loader.JdkMember.Use;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The calls within the JDK, starting from given members.
 *
 * <p>A virtual call through an internal type may reach every override. One through an API type reaches only the method
 * that it names, or else {@code Runnable.run} would reach everything. Instead, code that creates an object of an
 * internal class answers for all methods that can be called on it through API types. Objects that the JDK creates by
 * reflection, such as the services of security providers, are not followed.
 */
final class CallGraph {
    private final Map<String, JdkClass> classes;
    private final List<AuditRule> rules;
    private final Map<JdkClass, List<AuditRule>> rulesByClass = new HashMap<>();
    private final Map<Use, Collection<JdkMember>> targets = new HashMap<>();
    private final Map<JdkMember, Node> byMember = new HashMap<>();
    private final List<Node> nodes = new ArrayList<>();

    private static final class Node {
        final int id;
        final JdkMember member;
        final List<AuditRule> rules;
        final List<Node> callers = new ArrayList<>();
        int sinks;

        Node(int id, JdkMember member, List<AuditRule> rules) {
            this.id = id;
            this.member = member;
            this.rules = rules;
        }

        int sinksOf(Set<Role> roles) {
            int mask = 0;
            for (AuditRule rule : rules) {
                mask |= roles.contains(rule.role()) ? rule.sinks() : 0;
            }
            return mask;
        }
    }

    CallGraph(Map<String, JdkClass> classes, List<AuditRule> rules, List<JdkMember> roots) {
        this.classes = classes;
        this.rules = rules;
        roots.forEach(this::nodeOf);
        // the loop body appends the callees
        for (int i = 0; i < nodes.size(); i++) {
            link(nodes.get(i));
        }
    }

    int size() {
        return nodes.size();
    }

    /** Returns the sinks for which rules of these roles match the member. */
    int listed(JdkMember member, Set<Role> roles) {
        return nodeOf(member).sinksOf(roles);
    }

    /** The sinks that each member reaches, if the members listed with certain roles do not pass theirs on. */
    final class Reach {
        private final int[] sinks = new int[nodes.size()];
        private final @Nullable Node[][] next = new Node[Sink.values().length][nodes.size()];

        Reach(Set<Role> barriers) {
            for (Sink sink : Sink.values()) {
                Queue<Node> queue = new ArrayDeque<>();
                for (Node node : nodes) {
                    if ((node.sinks & sink.bit()) != 0) {
                        sinks[node.id] |= sink.bit();
                        queue.add(node);
                    }
                }
                spread(sink, queue, barriers);
            }
        }

        private void spread(Sink sink, Queue<Node> queue, Set<Role> barriers) {
            for (Node node = queue.poll(); node != null; node = queue.poll()) {
                if ((node.sinksOf(barriers) & sink.bit()) != 0 || (sink == Sink.HASH && !mayReturnHash(node.member))) {
                    continue;
                }
                for (Node caller : node.callers) {
                    if ((sinks[caller.id] & sink.bit()) == 0) {
                        sinks[caller.id] |= sink.bit();
                        next[sink.ordinal()][caller.id] = node;
                        queue.add(caller);
                    }
                }
            }
        }

        int of(JdkMember member) {
            return sinks[nodeOf(member).id];
        }

        /** Returns a shortest chain of calls from the member to the sink. */
        List<JdkMember> chain(JdkMember member, Sink sink) {
            List<JdkMember> chain = new ArrayList<>();
            for (Node node = nodeOf(member); node != null; node = next[sink.ordinal()][node.id]) {
                chain.add(node.member);
            }
            return chain;
        }

        /** Returns the rules that match no member with one of their sinks. */
        List<AuditRule> unusedRules() {
            Set<AuditRule> unused = new LinkedHashSet<>(rules);
            for (Node node : nodes) {
                for (AuditRule rule : node.rules) {
                    if (rule.sinks() == 0 || (rule.sinks() & sinks[node.id]) != 0) {
                        unused.remove(rule);
                    }
                }
            }
            return List.copyOf(unused);
        }
    }

    /** A hash reaches a caller as a number or as text. A lookup in a hash table uses one, but does not reveal it. */
    private static boolean mayReturnHash(JdkMember member) {
        return member.descriptor.endsWith(")I")
                || member.descriptor.endsWith(")J")
                || member.descriptor.endsWith(")Ljava/lang/String;");
    }

    private Node nodeOf(JdkMember member) {
        Node node = byMember.get(member);
        if (node == null) {
            node = new Node(nodes.size(), member, rulesFor(member));
            byMember.put(member, node);
            nodes.add(node);
        }
        return node;
    }

    private List<AuditRule> rulesFor(JdkMember member) {
        List<AuditRule> candidates = rulesByClass.computeIfAbsent(member.owner, owner -> {
            String prefix = owner.name.replace('/', '.') + ".";
            return rules.stream()
                    .filter(rule -> rule.pattern().mayMatch(prefix))
                    .toList();
        });
        List<AuditRule> matching = new ArrayList<>(0);
        for (AuditRule rule : candidates) {
            if ((rule.role() != Role.NATIVE || member.is(ACC_NATIVE))
                    && rule.pattern().matches(member.toString())) {
                matching.add(rule);
            }
        }
        return matching;
    }

    private void link(Node node) {
        for (AuditRule rule : node.rules) {
            if (rule.role() == Role.SINK || rule.role() == Role.NATIVE) {
                node.sinks = rule.sinks();
                return;
            }
        }
        node.sinks = node.member.is(ACC_NATIVE) ? Sink.NATIVE.bit() : node.member.ownSinks;
        for (Use use : node.member.uses) {
            for (JdkMember target : targets.computeIfAbsent(use, this::targetsOf)) {
                nodeOf(target).callers.add(node);
            }
        }
    }

    private Collection<JdkMember> targetsOf(Use use) {
        JdkClass owner = classes.get(use.owner());
        Set<JdkMember> found = new LinkedHashSet<>();
        if (owner != null && use.opcode() == NEW) {
            if (!owner.isApi) {
                addApiImplementations(owner, owner, found);
            }
        } else if (owner != null) {
            String key = use.name() + use.descriptor();
            JdkMember named = owner.resolve(key);
            if (named != null) {
                found.add(named);
                boolean isVirtual = use.opcode() == INVOKEVIRTUAL || use.opcode() == INVOKEINTERFACE;
                if (isVirtual && named.isOverridable() && !(owner.isApi && named.is(JdkAudit.VISIBLE))) {
                    addOverrides(owner, key, found);
                }
            }
        }
        return List.copyOf(found);
    }

    private static void addOverrides(JdkClass type, String key, Set<JdkMember> found) {
        for (JdkClass subtype : type.subtypes) {
            JdkMember override = subtype.resolve(key);
            if (override != null && !override.is(ACC_ABSTRACT)) {
                found.add(override);
            }
            addOverrides(subtype, key, found);
        }
    }

    /** Adds the internal methods with which {@code created} implements those of an API type. */
    private static void addApiImplementations(JdkClass created, JdkClass type, Set<JdkMember> found) {
        if (type.isApi && !type.name.equals(ClassNames.OBJECT)) {
            type.members().forEach((key, declared) -> {
                JdkMember implementation = declared.isOverridable() ? created.resolve(key) : null;
                if (implementation != null && !implementation.owner.isApi) {
                    found.add(implementation);
                }
            });
        }
        type.supertypes.forEach(supertype -> addApiImplementations(created, supertype, found));
    }
}
