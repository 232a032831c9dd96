package dev.lockstep.page;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A heat map in the form that the script of the page reads.
 *
 * @param kind what it is
 */
record MapData(
        String kind,
        String title,
        ChartData.AxisData x,
        ChartData.AxisData y,
        String measure,
        List<List<@Nullable Double>> values) {

    MapData(HeatMap map) {
        this(
                "HEAT_MAP",
                map.title(),
                ChartData.AxisData.of(map.x()),
                ChartData.AxisData.of(map.y()),
                map.measure(),
                map.values());
    }
}
