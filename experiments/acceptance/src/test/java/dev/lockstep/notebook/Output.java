package dev.lockstep.notebook;

import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** One output of a cell, as a notebook stores it. */
record Output(JsonNode json) {

    private static final String PNG = "image/png";

    static Output printed(String text) {
        ObjectNode json =
                JsonNodeFactory.instance.objectNode().put("name", "stdout").put("output_type", "stream");
        return new Output(json.set("text", lines(text)));
    }

    static Output displayed(String mediaType, String content) {
        if (!mediaType.startsWith("text/")) {
            throw new IllegalArgumentException("mediaType=" + mediaType + " must be a kind of text");
        }
        return displayed(JsonNodeFactory.instance.objectNode().set(mediaType, lines(content)));
    }

    static Output chart(String description, byte[] png) {
        ObjectNode data = JsonNodeFactory.instance
                .objectNode()
                .put(PNG, Base64.getEncoder().encodeToString(png));
        return displayed(data.set("text/plain", lines(description)));
    }

    boolean isChart() {
        return json.path("data").has(PNG);
    }

    /** Everything that these outputs show, except for pixels. A chart is represented by its description. */
    static String content(List<Output> outputs) {
        return outputs.stream().map(Output::content).collect(Collectors.joining());
    }

    private String content() {
        if (json.path("name").asString("").equals("stdout")) {
            return Notebook.text(json.get("text"));
        }
        if (!json.has("data")) {
            return json + "\n";
        }
        return json.get("data").properties().stream()
                .map(form -> form.getKey().equals(PNG) ? PNG : form.getKey() + " " + Notebook.text(form.getValue()))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    private static Output displayed(JsonNode data) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().set("data", data);
        json.putObject("metadata");
        return new Output(json.put("output_type", "display_data"));
    }

    private static ArrayNode lines(String text) {
        ArrayNode lines = JsonNodeFactory.instance.arrayNode();
        List.of(text.replace("\r\n", "\n").split("(?<=\n)")).forEach(lines::add);
        return lines;
    }
}
