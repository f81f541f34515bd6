//! Layout and SVG, without a browser. See [`faultline_draw`].

export! { [faultline_draw]
    items ARRIVED_AT ActionField Amount ArrowEnd Bar BarFill BeliefCrown CHART_SAMPLE CHART_WIDTH CaptionLine Card Chart
        ChartLabel Cursor DataMiniature Density DensityBin Detail Diagram DiagramReader Direction FieldKind FlightPath
        Flow GROUPS LABEL_FONT_SIZE LOG_COLUMNS Label Lane LanePoint LaneState Limit LinkNote LogCell LogRow
        MessageArrow NodeCard Pill Point PointKind Polyline Rect Region Ring RingLink Seat Side Sign SingleMessage
        Stretch StripEntry Tank Tick Traffic VerticalLine action_fields action_text caption chart count_call_results
        describe_panel flight_at label_at label_of_node label_rect legend line link_notes log_rows
        loss_label_and_fraction loss_position message_path pill_half place_pills short_badge spark_line stage_label
        streams tag traffic zigzag;
    aliases ActionField as ActField, ArrowEnd as SlantEnd, BarFill as Ink, ChartLabel as Words, DataMiniature as Newest,
        DensityBin as Heap, Direction as Toward, MessageArrow as Slant, RingLink as Tie, SingleMessage as Single,
        VerticalLine as Upright, action_fields as act_fields, action_text as act_words, count_call_results as passages,
        describe_panel as chart_name, loss_label_and_fraction as loss_at, message_path as way, short_badge as in_brief;
    /// A thumbnail of the stage without text, for the catalogue.
    module preview {
        items BEGIN HEIGHT WIDTH file initial_picture picture;
        aliases initial_picture as first;
    }
    /// QR codes, for screens and for paper.
    module qr { items code; }
    /// The sequence diagram.
    module sequence { items EventKind RowContent Sequence SequenceOptions SequenceRow; }
    /// Images of the stage for slides.
    module slides { items HEIGHT Moments PICTURES_MAX Picture Slide WIDTH captions pictures series stage_elements; }
    /// Lays out and paints a lab's picture for an area of any size.
    module stage {
        items Anchor Barrier Box Bracket Call Card Cell Cells Chain ClickAction Coins Column Curve Dot Edge Emblem Fan
            Figure Glyph Graph GraphSlot Grid GridRow Headline Hop Key Lane Layer Look Machine Mark MarkShape NodeCard
            NodeGroup Outline Paint Part PartKind People Phases Picture PictureScale Pieces PlaceKind Places Plot
            Priority Race Range Ranges Request ResponsiveTable Ripples Route Runner Scale Shape Side Sign Size Stage
            Step StepArrow Stream Stroke SuggestedAction Tank Target Text Ticks Timeline TimelineInterval TimelineMarker
            Tone Transmission Unit UnitOutline VisibilityCondition Wire ZOOM_MIN fit_to_area next_picture picture;
        aliases ClickAction as Touch, Headline as Saying, MarkShape as Ink, PartKind as What, PictureScale as Grain,
            Priority as Weight, StepArrow as Way, SuggestedAction as Act, TimelineInterval as Stretch,
            TimelineMarker as Post, ZOOM_MIN as SHRINKS_TO;
        /// Renders a stage picture as SVG.
        module svg { items HATCH document mark wrap_in_document; }
        /// Measures text without a browser.
        module text_metrics { items width wrap_lines; }
    }
    /// The space–time diagram as a standalone SVG, for slides, paper and previews.
    module svg {
        items DiagramOptions WIDTH diagram most_informative_window on_paper;
        aliases DiagramOptions as Sheet, most_informative_window as telling_part;
    }
    /// The timeline's scale, and the requests, outages and actions along it.
    module timeline { items RequestBar TimeScale group_overlapping; }
    /// A printable lesson.
    module worksheet {
        items Edition document worksheet;
        aliases Edition as Copy;
    }
}
