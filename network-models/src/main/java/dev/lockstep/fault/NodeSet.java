package dev.lockstep.fault;

import dev.lockstep.data.IdRange;
import dev.lockstep.data.ShareText;
import dev.lockstep.node.Internal;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A target that stands for several nodes, such as {@code 0..499}, {@code 30%}, {@code 10 of clients} or {@code rest}. Like a
 * role it is a name, which a scenario stores as written. The plan of a run has the ids instead.
 *
 * <p>Shares that total 100% cover every replica. The nodes chosen for {@code from} and {@code to} overlap only if there
 * are too few. The {@code rest} opposite a role may include its holder, because no node has a link to itself.
 *
 * @param amount the text before the pool
 * @param pool the name of the nodes to select from
 * @param group the group to which the pool is confined, or {@link #NO_GROUP}
 */
@Internal
public record NodeSet(Form form, String amount, String pool, int group) {

    public static final String ALL = "all";
    public static final String MACHINES = "machines";
    public static final String REST = "rest";
    public static final int NO_GROUP = -1;

    private static final String PICK = "random node ";
    private static final Pattern TEXT = Pattern.compile("(.+?)(?: of (.+?))??(?: of group (\\d{1,9}))?");
    private static final Pattern COUNT = Pattern.compile("\\d{1,9}( nodes?)?");
    private static final Pattern STEP = Pattern.compile(PICK + "[1-9]\\d{0,8}");

    /** How a set selects its nodes. */
    public enum Form {
        RANGE,
        COUNT,
        SHARE,
        REST,
        /** The nodes of a region, which is the pool. See {@link RegionPart}. */
        REGION,
        /** One step of a rolling restart, such as {@code random node 3}: the third of the pool in a random order. */
        STEP
    }

    /** What a set of the form {@link Form#REGION} selects, as in {@code replicas of eu-west-1}. */
    public enum RegionPart {
        REPLICAS,
        /** The replicas and clients. */
        NODES,
        /** The replicas and clients of all other regions. */
        OUTSIDE;

        NodeTarget of(String region) {
            return new NodeSet(Form.REGION, word(), region, NO_GROUP).target();
        }

        private String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns the set that a target denotes unless it is also a role, or null. The amount is not validated. */
    public static @Nullable NodeSet of(NodeTarget target) {
        String text = target.role();
        if (text == null) {
            return null;
        } else if (IdRange.matches(text)) {
            return new NodeSet(Form.RANGE, text, ALL, NO_GROUP);
        }
        Matcher parts = TEXT.matcher(text);
        Form form = parts.matches() ? formOf(parts.group(1), parts.group(2) != null) : null;
        return form == null
                ? null
                : new NodeSet(
                        form,
                        parts.group(1),
                        Objects.requireNonNullElse(parts.group(2), ALL),
                        parts.group(3) == null ? NO_GROUP : Integer.parseInt(parts.group(3)));
    }

    private static @Nullable Form formOf(String amount, boolean hasPool) {
        if (amount.equals(REST)) {
            return Form.REST;
        } else if (hasPool
                && Arrays.stream(RegionPart.values())
                        .anyMatch(part -> part.word().equals(amount))) {
            return Form.REGION;
        } else if (amount.endsWith("%")) {
            return Form.SHARE;
        } else if (COUNT.matcher(amount).matches()) {
            return Form.COUNT;
        }
        return STEP.matcher(amount).matches() ? Form.STEP : null;
    }

    /** Returns whether a target is a set whatever the protocol's roles are, one of which may be named {@code rest}. */
    static boolean isNumeric(NodeTarget target) {
        NodeSet set = of(target);
        return set != null && set.form != Form.REST;
    }

    public static NodeSet ofCount(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("count=" + count + " must be at least 1");
        }
        return new NodeSet(Form.COUNT, count + (count == 1 ? " node" : " nodes"), ALL, NO_GROUP);
    }

    public static NodeSet ofShare(double share) {
        if (!(share > 0 && share <= 1)) {
            throw new IllegalArgumentException("share=" + share + " must be above 0 and at most 1");
        }
        return new NodeSet(
                Form.SHARE,
                BigDecimal.valueOf(share).movePointRight(2).stripTrailingZeros().toPlainString() + "%",
                ALL,
                NO_GROUP);
    }

    public NodeSet within(String otherPool, int otherGroup) {
        return new NodeSet(form, amount, otherPool, otherGroup);
    }

    /** Returns whether this is a count or a share. */
    public boolean isSample() {
        return form == Form.COUNT || form == Form.SHARE;
    }

    /** Returns what this set selects of its region. */
    public RegionPart regionPart() {
        return RegionPart.valueOf(amount.toUpperCase(Locale.ROOT));
    }

    /** Returns the number in a count or a step. */
    public int number() {
        return Integer.parseInt(amount.replaceAll("\\D", ""));
    }

    /** Returns the fraction of a share, and rejects an invalid one as a value of the field. */
    public BigDecimal share(String field) {
        try {
            return BigDecimal.valueOf(ShareText.parse(field, amount));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(field + "=" + amount + " must be a share above 0% and at most 100%", e);
        }
    }

    /** Returns one target for each of {@code count} distinct random nodes of the pool. */
    public List<NodeTarget> steps(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(step -> new NodeSet(Form.STEP, PICK + step, pool, group).target())
                .toList();
    }

    /** Returns one target for each node, for faults that follow each other. */
    static List<NodeTarget> oneByOne(List<NodeTarget> targets) {
        List<NodeTarget> nodes = new ArrayList<>();
        for (NodeTarget target : targets) {
            NodeSet set = of(target);
            if (set != null && set.form == Form.RANGE) {
                IdRange.parse("nodes", set.amount)
                        .ids()
                        .mapToObj(NodeTarget::node)
                        .forEach(nodes::add);
            } else if (set != null && set.form == Form.REGION) {
                throw new IllegalArgumentException(
                        "region=" + set.pool + " has no known size yet, but each node has its own"
                                + " start time: use region(name, topology, cluster)");
            } else if (set == null || !set.isSample()) {
                nodes.add(target);
            } else if (set.form == Form.COUNT && targets.size() == 1) {
                nodes.addAll(set.steps(set.number()));
            } else {
                throw new IllegalArgumentException("nodes=" + targets
                        + " must be ids, ranges, roles or a single count, because each node has its own start time");
            }
        }
        return nodes;
    }

    public NodeTarget target() {
        return NodeTarget.role(toString());
    }

    @Override
    public String toString() {
        String start =
                form != Form.COUNT ? amount : number() + (!pool.equals(ALL) ? "" : number() == 1 ? " node" : " nodes");
        return start
                + (pool.equals(ALL) && form != Form.REGION ? "" : " of " + pool)
                + (group == NO_GROUP ? "" : " of group " + group);
    }
}
