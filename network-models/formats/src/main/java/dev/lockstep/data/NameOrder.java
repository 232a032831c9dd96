package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.util.Comparator;

/**
 * Natural sort order: digit sequences compare numerically, so node 2 precedes node 10 and n=5 precedes n=101. Names
 * that differ only in leading zeros are compared as strings, which makes the order consistent with equals.
 */
@Internal
public final class NameOrder implements Comparator<String> {

    /** The singleton instance. */
    public static final NameOrder INSTANCE = new NameOrder();

    private NameOrder() {}

    @Override
    public int compare(String one, String other) {
        int i = 0;
        int j = 0;
        while (i < one.length() && j < other.length()) {
            if (isDigit(one.charAt(i)) && isDigit(other.charAt(j))) {
                int endOfOne = endOfNumber(one, i);
                int endOfOther = endOfNumber(other, j);
                int difference = compareNumbers(one.substring(i, endOfOne), other.substring(j, endOfOther));
                if (difference != 0) {
                    return difference;
                }
                i = endOfOne;
                j = endOfOther;
            } else if (one.charAt(i) != other.charAt(j)) {
                return Character.compare(one.charAt(i), other.charAt(j));
            } else {
                i++;
                j++;
            }
        }
        int left = Integer.compare(one.length() - i, other.length() - j);
        return left == 0 ? one.compareTo(other) : left;
    }

    /** Compares digit strings of any length numerically, ignoring leading zeros. */
    private static int compareNumbers(String one, String other) {
        String first = withoutLeadingZeros(one);
        String second = withoutLeadingZeros(other);
        int longer = Integer.compare(first.length(), second.length());
        return longer == 0 ? first.compareTo(second) : longer;
    }

    private static String withoutLeadingZeros(String digits) {
        int from = 0;
        while (from < digits.length() && digits.charAt(from) == '0') {
            from++;
        }
        return digits.substring(from);
    }

    private static int endOfNumber(String text, int from) {
        int end = from;
        while (end < text.length() && isDigit(text.charAt(end))) {
            end++;
        }
        return end;
    }

    private static boolean isDigit(char character) {
        return character >= '0' && character <= '9';
    }
}
