package dev.lockstep.results;

import java.util.AbstractList;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.IntFunction;

/** A list that computes an element whenever it is read, so that a million rows need not exist at once. */
public final class ListView<T> extends AbstractList<T> implements RandomAccess {
    private final int size;
    private final IntFunction<T> elements;

    private ListView(int size, IntFunction<T> elements) {
        this.size = size;
        this.elements = elements;
    }

    public static <T> List<T> of(int size, IntFunction<T> elements) {
        return new ListView<>(size, elements);
    }

    /** Returns the elements of a list at some indices. */
    static <T> List<T> at(List<T> list, int[] indices) {
        return of(indices.length, i -> list.get(indices[i]));
    }

    @Override
    public T get(int index) {
        return elements.apply(Objects.checkIndex(index, size));
    }

    @Override
    public int size() {
        return size;
    }
}
