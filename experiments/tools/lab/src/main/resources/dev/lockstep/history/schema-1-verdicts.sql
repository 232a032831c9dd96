-- Tables that a database of schema version 1 gains when it is opened. Earlier releases ignore them.

CREATE TABLE stored.verdict (
    session VARCHAR NOT NULL,
    status VARCHAR NOT NULL,
    findings VARCHAR NOT NULL
);

CREATE TABLE stored.threshold (
    run VARCHAR NOT NULL,
    position INTEGER NOT NULL,
    threshold VARCHAR NOT NULL,
    met BOOLEAN,
    outcome VARCHAR NOT NULL
);

CREATE TABLE stored.origin (
    run VARCHAR NOT NULL,
    content JSON NOT NULL
);

CREATE VIEW verdicts AS
SELECT session, status, findings FROM stored.verdict;

CREATE VIEW thresholds AS
SELECT run, threshold, met, outcome FROM stored.threshold;
