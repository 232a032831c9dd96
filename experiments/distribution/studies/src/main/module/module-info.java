/** Everything for many runs. */
@SuppressWarnings({"requires-automatic", "requires-transitive-automatic"})
module dev.lockstep.studies {
    requires transitive dev.lockstep.scenarios;
    requires transitive dev.lockstep.sweep;
    requires transitive dev.lockstep.benchmark;
    requires transitive dev.lockstep.search;
}
