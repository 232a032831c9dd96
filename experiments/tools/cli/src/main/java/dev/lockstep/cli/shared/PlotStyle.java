package dev.lockstep.cli.shared;

import com.google.common.base.Splitter;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NumberText;
import dev.lockstep.experiment.Figure;
import dev.lockstep.page.AxisRange;
import dev.lockstep.views.page.FigureStyle;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The keys of {@code --plot} that change how a figure looks, and not what it shows. */
final class PlotStyle {
    static final List<String> TITLES = List.of("title", "xtitle", "ytitle");
    static final List<String> KEYS = Stream.concat(
                    Stream.of("log", "xrange", "yrange", "size", "legend"), TITLES.stream())
            .toList();

    private static final Pattern SIZE = Pattern.compile("(\\d{1,9})x(\\d{1,9})");

    private final Map<String, List<String>> keys;
    private final List<UnaryOperator<Figure>> changes = new ArrayList<>();

    /** Parses the values of the {@link #KEYS}, and ignores others. */
    PlotStyle(Map<String, List<String>> keys) {
        this.keys = keys;
        if (!List.of("x", "y", "xy").containsAll(keys.getOrDefault("log", List.of()))) {
            throw new InvalidInputException("it must have log=x, log=y or log=xy");
        }
        KEYS.stream()
                .filter(keys::containsKey)
                .forEach(key -> changes.add(change(key, keys.getOrDefault(key, List.of()))));
    }

    private UnaryOperator<Figure> change(String key, List<String> values) {
        if (values.size() > 1 && !key.equals("log")) {
            throw new InvalidInputException("it must have one " + key + ", but has " + String.join(" and ", values));
        }
        String value = values.get(0);
        return switch (key) {
            case "log" ->
                figure -> {
                    Figure onX = isLogarithmic("x") ? figure.logX() : figure;
                    return isLogarithmic("y") ? onX.logY() : onX;
                };
            case "title" -> figure -> figure.title(value);
            case "xtitle" -> figure -> figure.xTitle(value);
            case "ytitle" -> figure -> figure.yTitle(value);
            case "size" -> size(value);
            case "legend" -> legend(value);
            default -> range(key.substring(0, 1), value);
        };
    }

    private static UnaryOperator<Figure> size(String value) {
        Matcher sides = SIZE.matcher(value);
        if (!sides.matches()) {
            throw new InvalidInputException("size=" + value + " must be WIDTHxHEIGHT in pixels, such as 400x240");
        }
        FigureStyle size =
                FigureStyle.DEFAULT.withSize(Integer.parseInt(sides.group(1)), Integer.parseInt(sides.group(2)));
        return figure -> figure.size(size.width(), size.height());
    }

    private static UnaryOperator<Figure> legend(String value) {
        Figure.Legend place = Stream.of(Figure.Legend.values())
                .filter(one -> one.name().equals(value.toUpperCase(Locale.ROOT)))
                .findFirst()
                .orElseThrow(
                        () -> new InvalidInputException("legend=" + value + " must be top, bottom, right or none"));
        return figure -> figure.legend(place);
    }

    private UnaryOperator<Figure> range(String axis, String value) {
        List<String> ends = Splitter.on("..").splitToList(value);
        if (ends.size() != 2
                || value.equals("..")
                || ends.stream().anyMatch(end -> !end.isEmpty() && NumberText.read(end) == null)) {
            throw new InvalidInputException(axis + "range=" + value
                    + " must be MIN..MAX, MIN.. or ..MAX, with plain numbers in the unit of the axis");
        }
        AxisRange range =
                new AxisRange(end(ends.get(0), Double.NEGATIVE_INFINITY), end(ends.get(1), Double.POSITIVE_INFINITY));
        if (isLogarithmic(axis)) {
            range.requirePositive();
        }
        return figure ->
                axis.equals("x") ? figure.xRange(range.min(), range.max()) : figure.yRange(range.min(), range.max());
    }

    private static double end(String text, double open) {
        BigDecimal number = NumberText.read(text);
        return number == null ? open : number.doubleValue();
    }

    private boolean isLogarithmic(String axis) {
        return keys.getOrDefault("log", List.of()).stream().anyMatch(axes -> axes.contains(axis));
    }

    /** Rejects the keys that need numbers on an axis, which has this instead. */
    void rejectNumbersOn(String axis, String content) {
        if (isLogarithmic(axis) || keys.containsKey(axis + "range")) {
            throw new InvalidInputException(
                    (isLogarithmic(axis) ? "log=" + axis : axis + "range") + " needs numbers, but " + content);
        }
    }

    /** Rejects a key that has no effect on this kind of figure. */
    void reject(String key, String figure) {
        if (keys.containsKey(key)) {
            throw new InvalidInputException(key + " has no effect on " + figure);
        }
    }

    Figure applyTo(Figure figure) {
        Figure result = figure;
        for (UnaryOperator<Figure> change : changes) {
            result = change.apply(result);
        }
        return result;
    }
}
