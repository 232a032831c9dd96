package dev.lockstep.saturation;

import dev.lockstep.node.Internal;
import dev.lockstep.scenario.progress.WorkMeter;

/**
 * Keeps a meter's total at the number of requests that some searches are expected to simulate. That depends on the capacity, so each
 * search revises its share as it goes. Those that have not begun count as the mean of the others. Thread-safe.
 */
@Internal
public final class SearchWork {
    private final WorkMeter meter;
    private final int searches;
    private int begun;
    private double ofBegun;
    private double planned;

    /** Creates the estimate for this many searches. */
    public SearchWork(WorkMeter meter, int searches) {
        this.meter = meter;
        this.searches = searches;
    }

    /** Returns an estimate that nothing shows. */
    static SearchWork unseen() {
        return new SearchWork(new WorkMeter(), 1);
    }

    synchronized Share begin() {
        begun++;
        return new Share();
    }

    /** The work of one search. */
    final class Share {
        private double started;
        private double total;

        /** Expects this many requests after the runs that have started. */
        void expect(double requests) {
            synchronized (SearchWork.this) {
                ofBegun += started + requests - total;
                total = started + requests;
                double all = ofBegun * searches / begun;
                meter.plan(all - planned);
                planned = all;
            }
        }

        /** Starts a run, even one that was not expected. */
        WorkMeter.Part start(double requests) {
            synchronized (SearchWork.this) {
                started += requests;
                expect(Math.max(0, total - started));
                return meter.begin(requests);
            }
        }
    }
}
