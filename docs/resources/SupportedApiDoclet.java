import dev.lockstep.node.Internal;
import dev.lockstep.released.SupportedApi;
import java.util.LinkedHashSet;
import java.util.Set;
import javax.lang.model.element.Element;
import javax.lang.model.element.PackageElement;
import jdk.javadoc.doclet.DocletEnvironment;
import jdk.javadoc.doclet.StandardDoclet;
import jdk.javadoc.internal.tool.DocEnvImpl;

/** The standard doclet, restricted to the {@link SupportedApi}. A reference to anything else becomes plain text. */
public final class SupportedApiDoclet extends StandardDoclet {

    @Override
    public boolean run(DocletEnvironment environment) {
        // The standard doclet casts its environment to this internal class, so a wrapper would not do.
        DocEnvImpl all = (DocEnvImpl) environment;
        return super.run(new DocEnvImpl(all.toolEnv, all.etable) {
            @Override
            public Set<? extends Element> getSpecifiedElements() {
                return supported(super.getSpecifiedElements());
            }

            @Override
            public Set<? extends Element> getIncludedElements() {
                return supported(super.getIncludedElements());
            }

            @Override
            public boolean isIncluded(Element element) {
                return super.isIncluded(element) && isSupported(element);
            }

            @Override
            public boolean isSelected(Element element) {
                // Not isSupported for members: a supported type may inherit them from one that is not public.
                boolean isTopLevel = element.getEnclosingElement() instanceof PackageElement;
                return super.isSelected(element)
                        && (isTopLevel ? isSupported(element) : element.getAnnotation(Internal.class) == null);
            }
        });
    }

    private static Set<Element> supported(Set<? extends Element> elements) {
        Set<Element> supported = new LinkedHashSet<>(elements);
        supported.removeIf(element -> !isSupported(element));
        return supported;
    }

    private static boolean isSupported(Element element) {
        if (element instanceof PackageElement) {
            return element.getEnclosedElements().stream().anyMatch(SupportedApiDoclet::isSupported);
        }
        Element owner = element.getEnclosingElement();
        if (owner instanceof PackageElement) {
            return SupportedApi.types().contains(element.toString());
        }
        return owner == null || (element.getAnnotation(Internal.class) == null && isSupported(owner));
    }
}
