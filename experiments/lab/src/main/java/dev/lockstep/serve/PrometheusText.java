package dev.lockstep.serve;

/** Metrics in the text format of Prometheus, version 0.0.4. */
public final class PrometheusText {

    /** What the answer has as its {@code Content-Type}. */
    public static final String TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private static final String PREFIX = "lockstep_";

    private final StringBuilder text = new StringBuilder();

    /** Begins a metric. */
    void head(String name, String type, String help) {
        text.append("# HELP ")
                .append(PREFIX)
                .append(name)
                .append(' ')
                .append(escaped(help))
                .append('\n');
        text.append("# TYPE ")
                .append(PREFIX)
                .append(name)
                .append(' ')
                .append(type)
                .append('\n');
    }

    /** A value of the metric that was begun, with labels in braces or none. */
    void value(String name, String labels, double value) {
        text.append(PREFIX).append(name).append(labels).append(' ');
        text.append(number(value)).append('\n');
    }

    /** A metric that has one value. */
    public void add(String name, String type, String help, double value) {
        head(name, type, help);
        value(name, "", value);
    }

    /** A label with its value, for use between braces. */
    static String label(String name, String value) {
        return name + "=\"" + escaped(value).replace("\"", "\\\"") + "\"";
    }

    private static String escaped(String text) {
        return text.replace("\\", "\\\\").replace("\n", "\\n");
    }

    private static String number(double value) {
        if (Double.isInfinite(value)) {
            return value > 0 ? "+Inf" : "-Inf";
        }
        return Double.toString(value);
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
