package io.barnabas.common.metrics;

/** Percentiles and the like of recorded values. All results are 0 without values. */
public final class Distribution {
    private final double[] values;
    private final long[] counts;
    private final long total;

    /**
     * Creates a distribution from values and their counts.
     *
     * @param values the values in ascending order
     * @param counts how often there was each value
     */
    Distribution(double[] values, long[] counts) {
        this.values = values;
        this.counts = counts;
        long sum = 0;
        for (long count : counts) {
            sum += count;
        }
        this.total = sum;
    }

    /**
     * The smallest value that is at least as large as a fraction of all values.
     *
     * @param quantile 0 to 1: 0 for the smallest value, 1 for the largest one
     */
    public double quantile(double quantile) {
        long rank = Math.max(1, (long) Math.ceil(quantile * total));
        long seen = 0;
        for (int i = 0; i < values.length; i++) {
            seen += counts[i];
            if (seen >= rank) {
                return values[i];
            }
        }
        return 0;
    }

    /** All values in ascending order, or {@code maxSize} of them at even distances if there are more. */
    public double[] sample(int maxSize) {
        double[] sample = new double[(int) Math.min(total, maxSize)];
        int index = -1;
        long seen = 0;
        for (int i = 0; i < sample.length; i++) {
            while (seen <= (i + 0.5) * total / sample.length) {
                seen += counts[++index];
            }
            sample[i] = values[index];
        }
        return sample;
    }

    /** The average. */
    public double mean() {
        double sum = 0;
        for (int i = 0; i < values.length; i++) {
            sum += values[i] * counts[i];
        }
        return total == 0 ? 0 : sum / total;
    }

    /** The standard deviation of a sample. */
    public double standardDeviation() {
        double mean = mean();
        double squares = 0;
        for (int i = 0; i < values.length; i++) {
            squares += counts[i] * (values[i] - mean) * (values[i] - mean);
        }
        return total < 2 ? 0 : Math.sqrt(squares / (total - 1));
    }
}
