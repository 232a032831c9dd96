package dev.lockstep.report;

import dev.lockstep.runlog.RunLog;
import dev.lockstep.saturation.CellCapacity;
import dev.lockstep.saturation.LoadPoint;
import dev.lockstep.saturation.Saturation;
import dev.lockstep.saturation.SaturationPlan;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.SweepPlan;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The capacities of a grid as JSON. It has every cell, also if its search failed or did not end. */
final class CapacityData {

    /** A cell, with its result unless it was interrupted, and the load at its capacity if it has a curve. */
    private record Row(Cell cell, Optional<CellCapacity> result, Optional<LoadPoint> load) {

        Optional<Saturation> saturation() {
            return result.map(CellCapacity::saturation);
        }

        @Nullable
        Double rate(Function<Saturation, OptionalDouble> of) {
            return saturation()
                    .map(of)
                    .filter(OptionalDouble::isPresent)
                    .map(OptionalDouble::getAsDouble)
                    .orElse(null);
        }
    }

    private final SweepPlan plan;
    private final SaturationPlan search;
    private final Map<Integer, CellCapacity> finished = new LinkedHashMap<>();
    private final RunLog log;

    CapacityData(SweepPlan plan, SaturationPlan search, List<CellCapacity> cells, RunLog log) {
        this.plan = plan;
        this.search = search;
        this.log = log;
        cells.forEach(cell -> finished.put(cell.cell().index(), cell));
    }

    private Row atCapacity(Cell cell) {
        Optional<CellCapacity> result = Optional.ofNullable(finished.get(cell.index()));
        return new Row(cell, result, result.flatMap(CellCapacity::atCapacity));
    }

    private String verdict(Row row) {
        CellCapacity cell = row.result().orElse(null);
        if (cell == null) {
            return "INTERRUPTED";
        } else if (cell.saturation() == null) {
            return "CHECK_FAILED";
        } else if (!cell.sustainsLoad()) {
            return "NO_LOAD";
        } else if (log.hasUndecided(row.cell())) {
            return "UNDECIDED";
        }
        return cell.rate() == null ? "AT_LIMIT" : "FOUND";
    }

    Map<String, Object> toJson() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("scenario", plan.title());
        json.put("bounds", search.bounds());
        json.put("precision", search.precision());
        json.put(
                "cells",
                plan.cells().stream().map(this::atCapacity).map(this::toJson).toList());
        return json;
    }

    private Map<String, @Nullable Object> toJson(Row row) {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("cell", row.cell().index());
        json.put("parameters", row.cell().parameters());
        json.put("verdict", verdict(row));
        json.put("passes", row.rate(Saturation::sustainedRate));
        json.put("fails", row.rate(Saturation::failingRate));
        json.put("atCapacity", row.load().orElse(null));
        row.saturation().ifPresent(found -> json.putAll(new SaturationReport(found).toJson()));
        return json;
    }
}
