package dev.lockstep.cli.shared;

import com.google.common.base.Splitter;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.Suggestions;
import dev.lockstep.experiment.Figure;
import dev.lockstep.views.FrameFiles;
import dev.lockstep.views.chart.DataCharts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The {@code --plot} mixin. Only a title needs spaces or quotes in its value. */
final class PlotOption {
    static final String NAME = "--plot";

    /** The colon of a drive follows no extension, and that of a directory precedes a separator. */
    private static final Pattern WITH_KEYS = Pattern.compile("(.*?\\.[A-Za-z]\\w*):([^/\\\\]*)");

    /** A title may have separators, as in {@code op/s}. */
    private static final Pattern WITH_TITLE =
            Pattern.compile("(.*?\\.[A-Za-z]\\w*):((?:[^/\\\\]*, *)?[xy]?title=.*)", Pattern.DOTALL);

    private static final List<String> KEYS = Stream.concat(
                    Stream.of("x", "y", "cdf", "bars", "box", "heatmap"), PlotStyle.KEYS.stream())
            .toList();
    private static final String FORM = "must have the form FILE, FILE:x=NAME,y=METRIC or FILE:cdf=METRIC";

    @Option(
            names = NAME,
            paramLabel = "FILE[:KEYS]",
            converter = Parser.class,
            description = "Write a figure as .svg, .pdf, .png or .html, such as cost.pdf:x=nodes,y=latency.p50,log=y."
                    + " x is a parameter, a metric or seconds; each other parameter gives lines. cdf=METRIC draws a"
                    + " distribution over the seeds, cdf=latency over the requests, and cdf=delivery over the nodes that gossip reaches. Instead of y: bars=METRIC or box=METRIC."
                    + " heatmap=METRIC colours the parameters x and y. Further keys: title, xtitle, ytitle, size=400x240,"
                    + " xrange=0..10, yrange, and legend=top, bottom, right or none. Repeatable.")
    List<PlotRequest> requests = new ArrayList<>();

    /** Returns the name of the file in a value of the option. */
    static String fileOf(String text) {
        return Stream.of(WITH_TITLE, WITH_KEYS)
                .map(form -> form.matcher(text))
                .filter(Matcher::matches)
                .map(parts -> parts.group(1))
                .findFirst()
                .orElse(text);
    }

    static final class Parser implements ITypeConverter<PlotRequest> {
        @Override
        public PlotRequest convert(String text) {
            String file = fileOf(text);
            if (file.matches("(.*[:,])?(" + String.join("|", KEYS) + ")=[^/\\\\]*")) {
                throw new TypeConversionException(text + " " + FORM);
            }
            Map<String, List<String>> keys = keys(text, file.equals(text) ? "" : text.substring(file.length() + 1));
            try {
                return request(text, OptionValues.outputFile(file, Figure::requireFormat), keys);
            } catch (InvalidInputException e) {
                throw new TypeConversionException(text + ": " + e.getMessage());
            }
        }

        private static PlotRequest request(String text, Path file, Map<String, List<String>> keys) {
            List<String> x = keys.getOrDefault("x", List.of());
            List<String> y = keys.getOrDefault("y", List.of());
            List<PlotRequest.Kind> kinds = Stream.of(PlotRequest.Kind.values())
                    .filter(kind -> keys.containsKey(kind.key))
                    .filter(kind -> kind != PlotRequest.Kind.LINES || !keys.containsKey(PlotRequest.Kind.HEAT_MAP.key))
                    .toList();
            PlotRequest.Kind kind = kinds.isEmpty() ? PlotRequest.Kind.LINES : kinds.get(0);
            List<String> metrics = keys.getOrDefault(kind.key, List.of());
            boolean isMap = kind == PlotRequest.Kind.HEAT_MAP;
            if (x.size() > 1) {
                throw new InvalidInputException("it must have one x, but has " + String.join(" and ", x));
            } else if (keys.containsKey("cdf") && !(x.isEmpty() && y.isEmpty())) {
                throw new InvalidInputException("it must not combine cdf with x or y: cdf sets both axes");
            } else if (kinds.size() > 1) {
                throw new InvalidInputException("it must not combine " + kinds.get(0).key + " with " + kinds.get(1).key
                        + ": each names the metrics");
            } else if (isMap
                    && (x.size() != 1
                            || y.size() != 1
                            || metrics.size() != 1
                            || x.equals(y)
                            || x.contains(DataCharts.SECONDS)
                            || y.contains(DataCharts.SECONDS))) {
                throw new InvalidInputException(
                        "a heat map must have the form FILE:x=PARAMETER,y=PARAMETER,heatmap=METRIC");
            }
            PlotStyle style = new PlotStyle(keys);
            if (kind.hasCategories()) {
                style.rejectNumbersOn("x", kind.key + " has categories");
            }
            if (isMap) {
                style.rejectNumbersOn("y", kind.key + " has categories");
                style.reject("legend", "a heat map");
            }
            if (FrameFiles.extension(file).equals("html")) {
                List.of("size", "legend").forEach(key -> style.reject(key, "an .html file"));
            }
            return new PlotRequest(
                    text, file, kind, x.isEmpty() ? null : x.get(0), isMap ? y.get(0) : null, metrics, style);
        }

        /** A value without a key belongs to the previous one, as in {@code y=p50,p99}. A comma and a space continue a title. */
        private static Map<String, List<String>> keys(String text, String list) {
            Map<String, List<String>> values = new LinkedHashMap<>();
            String key = "";
            for (String item : Splitter.on(',').split(list)) {
                int equals = item.indexOf('=');
                String named = equals < 0 ? "" : item.substring(0, equals).strip();
                if (item.isBlank()) {
                    continue;
                } else if (PlotStyle.TITLES.contains(key)
                        && !KEYS.contains(named)
                        && (equals < 0 || item.startsWith(" "))) {
                    List<String> titles = values.getOrDefault(key, List.of());
                    titles.set(titles.size() - 1, titles.getLast() + "," + item);
                    continue;
                }
                key = equals < 0 ? key : named;
                String value = item.substring(equals + 1).strip();
                if (key.isEmpty() || value.isEmpty() || (value.contains("=") && !PlotStyle.TITLES.contains(key))) {
                    throw new TypeConversionException(text + " " + FORM);
                } else if (!KEYS.contains(key)) {
                    throw new TypeConversionException(text + ": the key " + Suggestions.unknown(key, KEYS));
                }
                values.computeIfAbsent(key, first -> new ArrayList<>()).add(value);
            }
            return values;
        }
    }
}
