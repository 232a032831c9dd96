package dev.lockstep.fault;

import static dev.lockstep.fault.FaultText.lasting;
import static dev.lockstep.fault.FaultText.names;
import static dev.lockstep.fault.FaultText.subjectList;
import static dev.lockstep.fault.FaultText.window;
import static dev.lockstep.fault.LinkHandlers.between;
import static dev.lockstep.fault.LinkHandlers.ends;
import static dev.lockstep.fault.LinkHandlers.ids;
import static dev.lockstep.fault.LinkHandlers.isolations;
import static dev.lockstep.fault.LinkHandlers.replicasExcept;
import static dev.lockstep.fault.LinkHandlers.restricted;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.network.LinkRule;
import dev.lockstep.network.LinkSet;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.TypeNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The handlers of link faults that select messages, by their type or by their round. */
final class FilterHandlers {

    private FilterHandlers() {}

    /** The base class for faults that select messages by type. */
    abstract static class Filtering<F extends LinkFault> extends FaultHandler<F> {

        Filtering(Class<F> faultClass) {
            super(faultClass);
        }

        @Override
        abstract String type(F fault);

        @Override
        final void prepare(F fault, int index, FaultInjector injector) {
            injector.network().recordTypes();
        }

        @Override
        final @Nullable String whyNoEffect(F fault, int index, @Nullable String reason, FaultInjector injector) {
            return reason == null
                    ? null
                    : FaultText.withUnknownType(
                            reason, type(fault), injector.network().sentTypes());
        }

        @Override
        public final String ended(F fault, Cluster cluster) {
            return "delivery of " + type(fault) + " returns to normal";
        }

        @Override
        final List<NodeTarget> subjects(F fault) {
            return List.of();
        }

        static Injection enforce(LinkRule.Filter rule, LinkFault fault, FaultInjector injector) {
            String selected = rule.share() < 1 ? ", or none was selected" : "";
            return injector.enforce(rule, fault, "its links carried no message of that type" + selected)
                    .unless(rule.share() == 0, "its share is zero");
        }
    }

    static final class DropMessages extends Filtering<LinkFault.DropMessages> {

        DropMessages() {
            super(LinkFault.DropMessages.class);
        }

        @Override
        String type(LinkFault.DropMessages fault) {
            return fault.type();
        }

        @Override
        Injection inject(LinkFault.DropMessages fault, ActiveFault window, FaultInjector injector) {
            LinkSet links = between(fault.from(), fault.to(), injector.cluster());
            return enforce(
                    new LinkRule.Filter(
                            links, window.identity(), TypeNames.matchedBy(fault.type()), fault.share(), null),
                    fault,
                    injector);
        }

        @Override
        String text(LinkFault.DropMessages fault) {
            return "drop " + fault.type() + ends(fault.from(), fault.to()) + window(fault) + details(fault);
        }

        @Override
        public String began(LinkFault.DropMessages fault, Cluster cluster) {
            return fault.type() + " messages" + ends(fault.from(), fault.to(), cluster) + " are dropped"
                    + lasting(fault) + details(fault);
        }

        /**
         * Treats links that drop every message of the type as cut. Progress may depend on that type, so they cannot
         * count towards a quorum.
         */
        @Override
        public @Nullable LinkSet cut(LinkFault.DropMessages fault, Cluster cluster) {
            return fault.share() < 1 ? null : between(fault.from(), fault.to(), cluster);
        }

        @Override
        public Optional<Fault> restrict(LinkFault.DropMessages fault, Predicate<NodeTarget> remains) {
            return restricted(
                    fault.from(),
                    fault.to(),
                    remains,
                    (from, to) -> new LinkFault.DropMessages(
                            fault.type(), fault.at(), fault.lasts(), from, to, fault.share(), fault.transport()));
        }

        private static FaultText.Details details(LinkFault.DropMessages fault) {
            return new FaultText.Details().add("share ", fault.share(), 1);
        }
    }

    static final class DelayMessages extends Filtering<LinkFault.DelayMessages> {

        DelayMessages() {
            super(LinkFault.DelayMessages.class);
        }

        @Override
        String type(LinkFault.DelayMessages fault) {
            return fault.type();
        }

        @Override
        Injection inject(LinkFault.DelayMessages fault, ActiveFault window, FaultInjector injector) {
            LinkSet links = between(fault.from(), fault.to(), injector.cluster());
            LinkRule.Filter rule = new LinkRule.Filter(
                    links, window.identity(), TypeNames.matchedBy(fault.type()), fault.share(), fault.delay());
            return enforce(rule, fault, injector)
                    .unless(fault.delay().equals(DurationDistribution.ZERO), "its delay is zero");
        }

        @Override
        String text(LinkFault.DelayMessages fault) {
            return "delay " + fault.type() + ends(fault.from(), fault.to()) + window(fault) + details(fault);
        }

        @Override
        public String began(LinkFault.DelayMessages fault, Cluster cluster) {
            return fault.type() + " messages" + ends(fault.from(), fault.to(), cluster) + " are delayed"
                    + lasting(fault) + details(fault);
        }

        @Override
        public DurationDistribution delay(LinkFault.DelayMessages fault) {
            return fault.delay();
        }

        private static FaultText.Details details(LinkFault.DelayMessages fault) {
            return new FaultText.Details()
                    .add("by ", FaultText.delay(fault.delay()))
                    .add("share ", fault.share(), 1);
        }
    }

    static final class RoundPartitions extends FaultHandler<LinkFault.RoundPartitions> {

        RoundPartitions() {
            super(LinkFault.RoundPartitions.class);
        }

        @Override
        Injection inject(LinkFault.RoundPartitions fault, ActiveFault window, FaultInjector injector) {
            LinkSet links = cut(fault, injector.cluster());
            return injector.enforce(
                            LinkRule.Filter.byRound(links, injector.byzantine().schedule()),
                            fault,
                            "no message crossed between its sides, other than segments of sockets")
                    .unless(links.isEmpty(), "it cuts no link: it needs at least two nodes");
        }

        @Override
        String text(LinkFault.RoundPartitions fault) {
            return "round partitions" + (fault.nodes().isEmpty() ? "" : " of " + names(fault.nodes())) + window(fault);
        }

        @Override
        public String began(LinkFault.RoundPartitions fault, Cluster cluster) {
            return "each round has its own partition of "
                    + (fault.nodes().isEmpty() ? "the replicas" : subjectList(fault.nodes(), cluster))
                    + lasting(fault);
        }

        @Override
        public String ended(LinkFault.RoundPartitions fault, Cluster cluster) {
            return "the partitions of rounds end";
        }

        /** Returns the links that any round may cut. */
        @Override
        public LinkSet cut(LinkFault.RoundPartitions fault, Cluster cluster) {
            return among(fault.nodes().isEmpty() ? replicasExcept(List.of(), cluster) : ids(fault.nodes()), cluster);
        }

        /** A round in which no side is a quorum may last as long as the fault, even if unlisted replicas hear both sides. */
        @Override
        public LinkSet unusable(LinkFault.RoundPartitions fault, Cluster cluster) {
            List<Integer> nodes = new ArrayList<>(ids(fault.nodes()));
            nodes.addAll(replicasExcept(nodes, cluster));
            return among(nodes, cluster);
        }

        @Override
        List<NodeTarget> subjects(LinkFault.RoundPartitions fault) {
            return List.of();
        }

        /** Returns the isolation of each node, and the fault without each node. */
        @Override
        public Stream<Fault> simpler(LinkFault.RoundPartitions fault) {
            return Stream.concat(
                    isolations(fault),
                    fault.nodes().stream().flatMap(spared -> restrict(fault, node -> !node.equals(spared)).stream()));
        }

        @Override
        public long shapeComplexity(LinkFault.RoundPartitions fault) {
            return 1L + fault.nodes().size();
        }

        @Override
        public Optional<Fault> restrict(LinkFault.RoundPartitions fault, Predicate<NodeTarget> remains) {
            List<NodeTarget> left = fault.nodes().stream().filter(remains).toList();
            return left.size() < 2 && !fault.nodes().isEmpty()
                    ? Optional.empty()
                    : Optional.of(new LinkFault.RoundPartitions(fault.at(), fault.lasts(), left));
        }

        private static LinkSet among(List<Integer> nodes, Cluster cluster) {
            return LinkSet.across(cluster.size(), nodes.stream().map(List::of).toList());
        }
    }
}
