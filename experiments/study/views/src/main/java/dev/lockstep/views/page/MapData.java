package dev.lockstep.views.page;

import dev.lockstep.page.HeatMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The JSON form of a {@link HeatMap}, which the page's script reads.
 *
 * @param kind the type tag
 */
record MapData(
        String kind,
        String title,
        ChartData.AxisData x,
        ChartData.AxisData y,
        String measure,
        List<List<@Nullable Double>> values,
        List<List<Integer>> lowerBounds,
        List<List<Integer>> unreliable,
        double minColorSpan) {

    MapData(HeatMap map) {
        this(
                "HEAT_MAP",
                map.title(),
                ChartData.AxisData.of(map.x()),
                ChartData.AxisData.of(map.y()),
                map.measure(),
                map.values(),
                map.lowerBounds(),
                map.unreliable(),
                map.minColorSpan());
    }
}
