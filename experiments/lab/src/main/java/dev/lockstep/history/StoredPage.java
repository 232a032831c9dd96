package dev.lockstep.history;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Block;
import dev.lockstep.page.Page;
import dev.lockstep.store.CommandForm;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The form in which the run database stores an outcome: the blocks of its page, with the values of every table and chart. They need
 * neither the study nor its protocol to be shown again, so a new table or figure is stored without a change here.
 *
 * <p>The JSON has the names of the records in {@code dev.lockstep.page} and of their components. A list that an earlier release did not
 * have is read as empty. Any other change of those records needs a migration, which {@code StoredPageTest} enforces.
 */
@Internal
public final class StoredPage {

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .visibility(PropertyAccessor.IS_GETTER, Visibility.NONE)
            .addMixIn(Block.class, Tagged.class)
            .registerSubtypes(Block.class.getPermittedSubclasses())
            .defaultPropertyInclusion(JsonInclude.Value.construct(Include.NON_NULL, Include.ALWAYS))
            .withConfigOverride(
                    List.class, lists -> lists.setSetterInfo(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY)))
            .build();

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "block")
    private interface Tagged {}

    private StoredPage() {}

    /** Returns the JSON of a page, whose commands have no paths of this installation. */
    public static JsonNode of(Page page) {
        return withTexts(MAPPER.valueToTree(page), CommandForm.current().withoutLocalPaths());
    }

    /** Returns the JSON of one block, which the script of the web interface reads too. */
    public static JsonNode of(Block block) {
        return MAPPER.valueToTree(block);
    }

    /**
     * Reads the JSON of a page.
     *
     * @throws InvalidInputException if it has something that this release does not know
     */
    public static Page read(String json) {
        try {
            return MAPPER.readValue(json, Page.class);
        } catch (JsonProcessingException e) {
            throw new InvalidInputException(
                    "the stored page cannot be shown by this release: " + e.getOriginalMessage(), e);
        }
    }

    private static JsonNode withTexts(JsonNode node, UnaryOperator<String> change) {
        if (node instanceof ObjectNode object) {
            object.properties().forEach(field -> field.setValue(withTexts(field.getValue(), change)));
        } else if (node instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, withTexts(array.get(i), change));
            }
        }
        return node.isTextual() ? TextNode.valueOf(change.apply(node.textValue())) : node;
    }
}
