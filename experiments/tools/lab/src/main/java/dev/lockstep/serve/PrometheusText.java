package dev.lockstep.serve;

/** Builds a response in the Prometheus text exposition format, version 0.0.4. */
public final class PrometheusText {

    /** The {@code Content-Type} of the format. */
    public static final String TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private static final String PREFIX = "lockstep_";

    private final StringBuilder text = new StringBuilder();

    /** Appends the {@code HELP} and {@code TYPE} lines of a metric. */
    public void head(String name, String type, String help) {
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

    /** Appends a sample. {@code labels} is either empty or enclosed in braces. */
    public void value(String name, String labels, double value) {
        text.append(PREFIX).append(name).append(labels).append(' ');
        text.append(number(value)).append('\n');
    }

    /** Appends a metric with a single unlabelled sample. */
    public void add(String name, String type, String help, double value) {
        head(name, type, help);
        value(name, "", value);
    }

    /** Formats a label and its escaped value. */
    public static String label(String name, String value) {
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
