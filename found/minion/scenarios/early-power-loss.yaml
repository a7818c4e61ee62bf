name: early-power-loss
description: The power fails soon after the migration has made an unlogged sequence.
needs: tests
timeline:
  - power: all
  - restart: all
  - await: {ops: 5}
