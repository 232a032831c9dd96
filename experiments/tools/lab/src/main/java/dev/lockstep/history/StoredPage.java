package dev.lockstep.history;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.Nulls;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.JsonMappers;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Block;
import dev.lockstep.page.Page;
import dev.lockstep.store.CommandForm;
import java.util.List;
import java.util.function.UnaryOperator;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.annotation.JsonTypeResolver;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.impl.StdTypeResolverBuilder;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * The form in which the run database stores an outcome: the blocks of its page, with the values of every table and chart. They need
 * neither the study nor its protocol to be shown again, so a new table or figure is stored without a change here.
 *
 * <p>The JSON has the names of the records in {@code dev.lockstep.page} and of their components. A list that an earlier release did not
 * have is read as empty. Any other change of those records needs a migration, which {@code StoredPageTest} enforces.
 */
@Internal
public final class StoredPage {

    private static final JsonMapper MAPPER = JsonMappers.builder()
            .changeDefaultVisibility(visible -> visible.withIsGetterVisibility(Visibility.NONE))
            .addMixIn(Block.class, Tagged.class)
            .registerSubtypes(Block.class.getPermittedSubclasses())
            .changeDefaultPropertyInclusion(_ -> JsonInclude.Value.construct(Include.NON_NULL, Include.ALWAYS))
            .withConfigOverride(
                    List.class, lists -> lists.setNullHandling(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY)))
            .build();

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "block")
    @JsonTypeResolver(Tags.class)
    private interface Tagged {}

    /** Jackson's own builder calls a method that the annotations of Spark 4.3 and Spring Boot 3.5 lack. */
    private static final class Tags extends StdTypeResolverBuilder {

        @Override
        public StdTypeResolverBuilder withSettings(JsonTypeInfo.Value settings) {
            _idType = settings.getIdType();
            _includeAs = settings.getInclusionType();
            _typeProperty = settings.getPropertyName();
            return this;
        }
    }

    private StoredPage() {}

    /** Returns the JSON of a page, whose commands have no paths of this installation. */
    public static JsonNode of(Page page) {
        return withTexts(
                MAPPER.convertValue(page, JsonNode.class), CommandForm.current().withoutLocalPaths());
    }

    /** Returns the JSON of one block, which the script of the web interface reads too. */
    public static JsonNode of(Block block) {
        return MAPPER.convertValue(block, JsonNode.class);
    }

    /**
     * Reads the JSON of a page.
     *
     * @throws InvalidInputException if it has something that this release does not know
     */
    public static Page read(String json) {
        try {
            return MAPPER.readValue(json, Page.class);
        } catch (JacksonException e) {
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
        return node.isString() ? StringNode.valueOf(change.apply(node.stringValue(null))) : node;
    }
}
