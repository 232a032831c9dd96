format: lockstep-pauses
formatVersion: 1
lockstepVersion: 0.1.0-SNAPSHOT+4c4e9e5
pauses:
  every:
    empirical:
      samples:
      - 2.584178865s
  lasts:
    empirical:
      samples:
      - 338.763881ms
