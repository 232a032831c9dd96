package dev.lockstep.data;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;

/** The basis of every mapper that binds classes. */
@Internal
public final class JsonMappers {

    private JsonMappers() {}

    /**
     * Returns a builder with the defaults of Jackson 2, which wrote the stored files. Those of Jackson 3 would ignore unknown
     * fields, sort the others, and write enums by {@code toString}.
     */
    public static JsonMapper.Builder builder() {
        return JsonMapper.builderWithJackson2Defaults().annotationIntrospector(new WithoutApplyView());
    }

    /**
     * Jackson 2 and 3 share one jar of annotations, so a user's project chooses its version. That of Spring Boot 3.5 lacks
     * {@code JsonApplyView}.
     */
    private static final class WithoutApplyView extends JacksonAnnotationIntrospector {

        private static final long serialVersionUID = 1L;

        @Override
        public @Nullable Class<?> findApplyView(MapperConfig<?> config, Annotated member) {
            return null;
        }
    }
}
