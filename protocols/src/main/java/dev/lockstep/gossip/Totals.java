package dev.lockstep.gossip;

import dev.lockstep.node.Internal;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/**
 * The sums over finished items that a measure no longer keeps.
 *
 * @param <T> the type of the items
 */
@Internal
public final class Totals<T> {
    private final List<Quantity<T>> quantities;
    private final List<DoubleSummaryStatistics> sums;
    private long items;

    /**
     * A number that items may have.
     *
     * @param <T> the type of the items
     */
    public record Quantity<T>(Predicate<T> isPresent, ToDoubleFunction<T> value) {
        /** Returns a quantity that every item has. */
        public static <T> Quantity<T> of(ToDoubleFunction<T> value) {
            return new Quantity<>(any -> true, value);
        }

        private void addTo(DoubleSummaryStatistics sum, T item) {
            if (isPresent.test(item)) {
                sum.accept(value.applyAsDouble(item));
            }
        }
    }

    public Totals(List<Quantity<T>> quantities) {
        this.quantities = quantities;
        this.sums =
                quantities.stream().map(any -> new DoubleSummaryStatistics()).toList();
    }

    public void add(T item) {
        items++;
        for (int i = 0; i < sums.size(); i++) {
            quantities.get(i).addTo(sums.get(i), item);
        }
    }

    public long items() {
        return items;
    }

    /** Returns the statistics of a quantity over these items and some more. */
    public DoubleSummaryStatistics with(List<T> more, Quantity<T> quantity) {
        DoubleSummaryStatistics sum = new DoubleSummaryStatistics();
        sum.combine(sums.get(quantities.indexOf(quantity)));
        more.forEach(item -> quantity.addTo(sum, item));
        return sum;
    }
}
