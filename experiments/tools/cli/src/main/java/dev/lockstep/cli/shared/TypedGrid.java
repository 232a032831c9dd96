package dev.lockstep.cli.shared;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.experiment.Setup;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.syntax.FieldAssignment;
import dev.lockstep.scenario.syntax.ShortFields;
import dev.lockstep.sweep.Arms;
import dev.lockstep.sweep.SweepParameter;
import dev.lockstep.sweep.Variant;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The cells of an experiment, as given on the command line.
 *
 * @param base the scenario of the first operand
 * @param experiment what runs it if a parameter of its own is varied, or null
 * @param scenarios the operands; each further one is an arm
 * @param parameters the fields that are set or varied
 * @param changes sets of overrides, each of which derives another arm from the first scenario
 * @param variants named variations of all arms
 */
record TypedGrid(
        ScenarioTree base,
        @Nullable CatalogEntry experiment,
        List<String> scenarios,
        List<SweepParameter> parameters,
        List<String> changes,
        List<Variant> variants) {

    /** Among arms, the lists apply last. So a list would silently replace a single value that follows it in the same field. */
    TypedGrid requireSingleValuesKept() {
        for (int list = 0; list < parameters.size() && hasArms(); list++) {
            SweepParameter varied = parameters.get(list);
            for (SweepParameter later : parameters.subList(list, parameters.size())) {
                if (!varied.isFixed() && later.isFixed() && overlap(fullPath(varied), fullPath(later))) {
                    throw new InvalidInputException("--set " + later.text() + " must not follow " + varied.text()
                            + ", which would replace its value");
                }
            }
        }
        return this;
    }

    private List<String> fullPath(SweepParameter parameter) {
        String value = parameter.isRange() ? "0" : parameter.values().get(0);
        return ShortFields.expand(FieldAssignment.parse(parameter.path() + "=" + value), base.toJson())
                .path();
    }

    private static boolean overlap(List<String> one, List<String> other) {
        int shared = Math.min(one.size(), other.size());
        return one.subList(0, shared).equals(other.subList(0, shared));
    }

    private boolean hasArms() {
        return scenarios.size() > 1 || !changes.isEmpty() || !variants.isEmpty();
    }

    Setup setup() {
        if (!hasArms()) {
            return varying(Setup.of(base, scenarios.get(0), experiment), parameters);
        }
        // the single values apply first, so that an arm can change them
        List<String> fixed = parameters.stream()
                .filter(SweepParameter::isFixed)
                .map(one -> one.path() + "=" + one.values().get(0))
                .toList();
        List<SweepParameter> axes =
                parameters.stream().filter(one -> !one.isFixed()).toList();
        List<ScenarioTree> trees = Stream.concat(
                        Stream.of(base),
                        scenarios.stream().skip(1).map(ScenarioSource::find).map(ScenarioSource::tree))
                .map(tree -> tree.with(fixed))
                .toList();
        Setup setup = varying(Setup.of(trees.get(0), name(trees, 0), null), axes);
        for (Variant variant : variants) {
            setup = setup.withVariant(variant);
        }
        for (int i = 1; i < trees.size(); i++) {
            ScenarioTree other = trees.get(i);
            setup = setup.withArm(name(trees, i), first -> other);
        }
        for (String change : changes) {
            List<String> own = Arms.assignments(change);
            requireAssignments(change, own);
            axes.forEach(axis -> requireFree(axis, change, own));
            setup = setup.withArm(change, first -> first.with(own));
        }
        return setup;
    }

    private static Setup varying(Setup start, List<SweepParameter> parameters) {
        Setup setup = start;
        for (SweepParameter parameter : parameters) {
            setup = setup.varying(parameter);
        }
        return setup;
    }

    /** Names an arm after its scenario, or after its file if that name is missing or shared. */
    private String name(List<ScenarioTree> trees, int index) {
        List<String> names = trees.stream()
                .map(tree -> tree.toJson().path("name").asString("unnamed"))
                .toList();
        String name = names.get(index);
        return !name.equals("unnamed") && Collections.frequency(names, name) == 1 ? name : scenarios.get(index);
    }

    private static void requireAssignments(String change, List<String> own) {
        if (own.stream().anyMatch(assignment -> assignment.indexOf('=') < 1)) {
            throw new InvalidInputException(
                    "--arm " + change + " must have the form path=value,path=value, such as network.loss=0.01,nodes=7");
        }
    }

    private static void requireFree(SweepParameter axis, String change, List<String> own) {
        if (own.stream()
                .anyMatch(assignment ->
                        FieldAssignment.dotted(assignment).startsWith(FieldAssignment.dotted(axis.path()) + "="))) {
            throw new InvalidInputException("--arm " + change + " must not set " + axis.path()
                    + ", which has several values in --set " + axis.text());
        }
    }
}
