package dev.lockstep.node;

/** A value that explanations show as another one, followed by a remark such as {@code signed by 2}. */
@Internal
public interface Displayed {

    /** Returns what is shown instead of this value. */
    @Internal
    Object displayed();

    /** Returns what this value adds to the displayed one, or an empty string. */
    @Internal
    default String remark() {
        return "";
    }
}
